# Vale does not split comments into sentences. So this matches 41 words without a full stop, across comment lines.
extends: existence
message: "Split this sentence. It has more than 40 words."
level: error
scope: raw
nonword: true
tokens:
  - '(?<=\* |// |\. |<p>)(?=[A-Z])(?>(?:\{@\w+ )?\S+(?<![.?!>])(?: |\n *(?:\*|//) +)(?![@<])){40}\w+'
