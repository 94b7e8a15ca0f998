# Vale does not split comments into sentences. So this matches 26 words without a full stop, across comment lines.
extends: existence
message: "Split this sentence. It has more than 25 words."
level: error
scope: raw
nonword: true
tokens:
  - '(?<=\* |// |\. |<p>)(?=[A-Z])(?>(?:\{@\w+ )?\S+(?<![.?!>])(?: |\n *(?:\*|//) +)(?![@<])){25}\w+'
