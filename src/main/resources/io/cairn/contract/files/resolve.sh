## Sets $path to the declared path $1 with its * expanded and the links among its directories resolved,
## or $why to the reason why it has no place.
# shellcheck disable=SC2034,SC2086
resolve() {
  path=$1
  case $1 in *'*'*)
    rest=${1##*'*'}; rest=${rest#*/}; pattern=${1%"$rest"}
    set -- $pattern
    [ -d "$1" ] || { why="no directory matches $pattern"; return 1; }
    [ $# = 1 ] || { why="several directories match $pattern: $*"; return 1; }
    path=$1$rest ;;
  esac
  [ ! -d "$path" ] || { why="$path is a directory"; return 1; }
  path=$(realpath --canonicalize-missing -- "${path%/*}")/${path##*/}
}
