extends: existence
message: "Start with the subject, not with '%s'."
level: error
scope: raw
nonword: true
tokens:
  - '(?<=^|\. |\* |\*\*|// |\| |- |")(?:Who|Whatever|What|One that) [a-z]+'
