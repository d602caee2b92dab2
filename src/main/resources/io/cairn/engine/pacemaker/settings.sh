## The values of the cluster file that the resource agents source.
# shellcheck disable=SC2034 # the agents that source this file read the variables
resources=@resources@
settled=@settled@
ping_addresses=@pingAddresses@

client_networks() { # RESOURCE
  interfaces='' addresses=''
  @networks@
}

read_tolerance() { # UNIT; in seconds, empty if the unit has no check
  tolerance=''
  @tolerances@
}

read_limits() { # UNIT; in seconds, empty unless the unit is a workload's
  start_limit='' answer_limit='' stop_limit='' capped=''
  @limits@
}

check_health() { # UNIT; 0: it answers, 75: it is alive and still starting
  @checks@
}

read_repair() { # UNIT; shell, empty if the unit has to be restarted
  repair=''
  @repairs@
}
