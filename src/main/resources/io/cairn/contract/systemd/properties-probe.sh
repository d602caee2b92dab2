## A shared query: the properties of the units in "$@". Block N is kept in shared_properties_N, between newlines.
## An argument "CONDITION UNIT..." counts unless the first of these units is active.
## Inputs: active (the survey's function 'unit' sets it)
# shellcheck disable=SC2034,SC2086 # described-probe.sh reads the results, and unit names have no spaces
## systemd has already failed to list the units
[ -n "${other_units-unlisted}" ] || return 1
shared_properties=$(
  names=''
  for each; do case $each in *' '*) ;; *) names="$names $each" ;; esac; done
  case "$names " in *' postgresql.service '*)
    for each in /etc/postgresql/*/*/postgresql.conf; do
      each=${each#/etc/postgresql/}; each=${each%/*}
      case $each in *[!A-Za-z0-9/._-]*) ;; *) names="$names postgresql@${each%/*}-${each#*/}.service" ;; esac
    done ;;
  esac
  [ ! -d /run/systemd/system ] || for each; do
    case ${other_units-}:$each in inactive:*' '*) unit "${each%% *}" ;; *) continue ;; esac
    [ "$active" = active ] || for name in ${each#* }; do case "$names " in *" $name "*) ;; *) names="$names $name" ;; esac; done
  done
  set -f
## all that start-needs.sh, data-paths.sh and the users of is_described read
  [ -n "$names" ] && exec systemctl show --property=Id,LoadState,ActiveState,Requires,BindsTo,Wants,ConsistsOf,TriggeredBy,CanReload \
    --property=Type,User,Group,DynamicUser,MainPID,ControlGroup,ExecStartPre,ExecStart,Environment,EnvironmentFiles \
    --property=WorkingDirectory,StateDirectory,CacheDirectory,LogsDirectory,ConfigurationDirectory \
    --property=RootDirectory,RootImage,BindPaths,BindReadOnlyPaths -- $names
) || return
shared_properties_count=0 shared_properties_block='' shared_properties_ids=0
## An empty line separates the units (systemd, src/systemctl/systemctl-show.c, show_one).
while IFS= read -r shared_properties_line; do
  shared_properties_block="$shared_properties_block
$shared_properties_line"
  case $shared_properties_line in Id=*) shared_properties_ids=$((shared_properties_ids + 1)) ;; esac
  [ -z "$shared_properties_line" ] || continue
  shared_properties_count=$((shared_properties_count + 1))
## a value that contains an empty line has split its block
  [ "$shared_properties_count" = "$shared_properties_ids" ] || return 1
  eval "shared_properties_$shared_properties_count=\$shared_properties_block"
  shared_properties_block=''
done << END
$shared_properties

END
