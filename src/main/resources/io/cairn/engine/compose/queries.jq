# Queries on the output of "docker compose config", in which every key has its long form.
def count: .scale // .deploy.replicas // 1;
def is_socket: .type == "bind" and (.source | IN("/var/run/docker.sock", "/run/docker.sock"));
def trimmed: sub("/+$"; "");
# another service may use an image that one builds
def services_by_build: .services | to_entries | sort_by(.value.build == null);
def images: services_by_build[]
  | "\(.key) \(.value.image // "\($project)-\(.key)") \(if .value.build then "build" else "pull" end) \(.value.platform // "")";
def services:
  [.services[].depends_on // {} | to_entries[] | select(.value.condition == "service_completed_successfully").key] as $jobs
  | .services | to_entries[] | "\(.key) \(.value | count) \(if .key | IN($jobs[]) then "job" else "server" end)";
# A read-only mount does not keep a container from connecting to a socket in it.
def is_harmless: is_socket or (.read_only and (.source | test("^(/var)?/run(/|$)|[.]sock$") | not));
def outside:
  (.services[].volumes[]? | select(.type == "bind" and (is_harmless | not)).source
    | select((. + "/" | startswith($mount + "/")) or IN("/etc/localtime", "/etc/timezone") | not)),
  (.volumes[]? | select(.driver_opts and .driver_opts.type != "tmpfs") | "the volume \(.name)"),
  (.services[] | select(.privileged or .devices) | "the devices of the node");
# An anonymous volume is lost with its container, so each gets a name.
def anonymous($service; $image):
  if count != 1 or .volumes_from then [] else
    [(.volumes[]? | select(.source or .type != "volume").target), (.tmpfs[]? | split(":")[0]) | trimmed] as $mounted
    | [(.volumes[]?.target), ($image.Config.Volumes // {} | keys[]) | trimmed] - $mounted | unique
    | map({type: "volume", source: ("anonymous." + $service + (@uri | gsub("%2F"; ".") | gsub("[^A-Za-z0-9_.-]"; "_"))), target: .})
  end;
# These options are meant for the default driver of an ordinary Docker, and journald rejects them.
def logging:
  if .logging.driver == null and any(.logging.options // {} | keys[]; IN("max-size", "max-file", "compress"))
  then {logging: (.logging + {driver: "json-file"})} else {} end;
# Compose does not recreate a container for a changed config or secret (docker/compose, issue 11900), but for a changed label.
def override($images; $version):
  [services_by_build | to_entries[] | $images[.key] as $image | .value | .key as $service | .value |=
    {image: $image.Id, volumes: (anonymous($service; $image) + [.volumes[]? | select(is_socket) | .source = "/run/docker/docker.sock"])}
    + logging + if .configs or .secrets then {labels: {"io.cairn.version": $version}} else {} end]
  | {services: from_entries, volumes: ([.[].value.volumes[] | select(.type == "volume") | {(.source): {}}] | add // {})};
