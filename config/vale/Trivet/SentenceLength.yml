extends: occurrence
message: "Split this sentence. It has more than 25 words."
level: error
scope: sentence
max: 25
token: '(?<!\S)\(?[A-Za-z]\S*'
