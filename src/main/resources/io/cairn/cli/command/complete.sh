## The completion program that bash, zsh and fish all run.
# shellcheck disable=SC1007,SC1072,SC1073,SC1085,SC2086 # the case items are parameters; lists are split on purpose
# maps the words after cairn, the last one unfinished, to its completions; @files: the shell completes file names
file=cluster.yaml path= place=0 kind=
describe() {
  commands= options= places=
  case $1 in
@commands@
  esac
}
argument() {
  case $1 in
@arguments@
  esac
}
# the keys directly below a section of the cluster file, if written one per line
names() {
  case $file in "~/"*) file=$HOME/${file#"~/"} ;; esac
  [ -r "$file" ] && awk -v section="$1:" '
    /^[^ #]/ { inside = ($1 == section); indent = 0; next }
    inside && match($0, /^ +[^ #]/) {
      if (!indent) indent = RLENGTH
      if (RLENGTH == indent) { name = $1; sub(/:.*/, "", name); gsub(/["\047]/, "", name); print name }
    }' "$file"
}
describe ''
while [ $# -gt 1 ]; do
  word=$1
  shift
  [ "$word" = "=" ] && continue
  # help is followed by the words of a command
  [ "$path$word" = help ] && continue
  if [ -n "$kind" ]; then
    [ "$kind" = cluster ] && file=$word
    kind=
    continue
  fi
  case $word in
    --file=*) file=${word#*=} ;;
    -*) kind=$(argument "$word") ;;
    *)
      case " $commands " in
        *" $word "*) path="${path:+$path }$word" place=0; describe "$path" ;;
        *) place=$((place + 1)) ;;
      esac ;;
  esac
done
if [ -z "$kind" ]; then
  case $1 in -*) printf '%s\n' $options; exit ;; esac
  [ -z "$commands" ] || { printf '%s\n' $commands; exit; }
  set -- $places
  while [ $# -gt 1 ] && [ "$place" -gt 0 ]; do shift; place=$((place - 1)); done
  # nothing after the last positional argument, unless that is repeatable
  case ${1:-} in *...) kind=${1%...} ;; *) [ "$place" -gt 0 ] || kind=${1:-} ;; esac
fi
case $kind in
  nodes|layers) names "$kind" ;;
  cluster|files) echo @files ;;
  *"|"*) echo "$kind" | tr '|' '\n' ;;
esac
