# Only words that are never right here. The raw scope also covers messages in the code.
extends: substitution
message: "Write '%s' instead of '%s'."
level: error
scope: raw
swap:
  '[Aa]new': again
  '[Ee]lectors?': map voter
  '[Ee]rrands?': admin command
  '[Ff]ounding|[Ff]ounded': bootstrap
  '(?<!sync-every-)[Jj]oiners?': joining replica
  '[Jj]ourneys?': operation
  '[Kk]eepers?': active controller
  '[Mm]end(?:s|ed)?': repair
  '[Pp]arcels?': batch
  '[Rr]oster': node list
  '[Ss]carce': under-replicated
  '[Ss]witchboard': fault server
  '[Tt]estimony': lineage check
  '[Ww]hoever': the name of the actor
  'had better': should
  'lest': so that not
