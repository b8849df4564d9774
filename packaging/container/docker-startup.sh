#!/usr/bin/env bash
# Starts nacre in a container with the variables and mounts of Nacos' image: see docs/start/container.md.
# The path of this file in the image is that of Nacos' script, because some manifests call it.

# They may call it with any shell.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"
set -euo pipefail
# Process 1 ignores signals that it has no handler for.
trap 'exit 130' INT
trap 'exit 143' TERM
home=/home/nacos

# Mounted folders often belong to root. nacre doesn't run as root if it may change the user.
become_nacos() {
  local as_nacos=(setpriv --reuid=nacos --regid=nacos --clear-groups --no-new-privs)
  [[ $(id -u) == 0 ]] && "${as_nacos[@]}" true 2>/dev/null || return 0
  local folder
  for folder in data logs; do
    [[ ! -d $folder ]] || find "$folder" ! -user nacos -exec chown --no-dereference nacos:nacos {} + || true
  done
  exec "${as_nacos[@]}" "$BASH" "$home/bin/docker-startup.sh" "$@"
}

# Nacos' image ignores its arguments, so manifests contain some without an effect: those of its other
# script, such as -m standalone, or options for docker run. nacre has no options with one letter.
ignore_arguments() {
  local ignored=()
  arguments=()
  while (($#)); do
    if [[ $1 == -[[:alpha:]] && $1 != -h ]]; then
      ignored+=("$1")
      [[ ${2:--} == -* ]] || shift
    else
      arguments+=("$1")
    fi
    shift
  done
  ((${#ignored[@]} == 0)) \
    || echo "nacre: like Nacos' image, this ignores the arguments ${ignored[*]}; set variables, such as MODE" >&2
}

# All files with properties that nacre will read. Later ones take precedence.
find_properties() {
  local file files=({"${NACRE_DATA_DIR:-data}/",}conf/application.properties init.d/{application,custom}.properties)
  [[ -z ${NACRE_CONFIG:-} ]] || files=("$NACRE_CONFIG")
  properties=()
  for file in "${files[@]}"; do
    [[ ! -f $file ]] || properties+=("$file")
  done
}

# Prints the value of a key in the options for Java, which nacre reads itself.
java_option() {
  [[ " ${JAVA_OPT:-} ${JAVA_OPT_EXT:-} " =~ [[:space:]](-D|--)"$1"=([^[:space:]]*) ]] || return 0
  echo "${BASH_REMATCH[2]}"
}

# Prints the lines of the properties files that set a key. Like nacre, this ignores the letter case.
property_lines() {
  ((${#properties[@]} > 0)) && grep -hi "^[[:space:]]*${1//./\\.}[[:space:]=:]" "${properties[@]}"
}

property() {
  property_lines "$1" | sed -En '$s/^\s*[^[:space:]=:]+[[:space:]=:]+|\s+$//gp' || true
}

# A file that can't be read may name members too.
may_list_members() {
  [[ (-e $1 || -L $1) && ! -r $1 ]] || grep -qs '^[[:space:]]*[^#[:space:]]' "$1"
}

# Without other members, a node runs alone, so that a single container needs no settings. Otherwise
# the mode is set, because a pod's list may name only itself at first.
choose_mode() {
  [[ -z ${MODE:-}${NACOS_STANDALONE:-}$(java_option nacos.standalone) ]] || return 0
  if [[ -n ${NACOS_SERVERS:-}${MEMBER_LIST:-}${POD_NAMESPACE:+${SERVICE_NAME:-}} ]] \
    || may_list_members "${CLUSTER_CONF:-conf/cluster.conf}"; then
    export MODE=cluster
  fi
}

# A pod that DNS shows alone may only be the first one. If it took itself for the whole cluster, it
# would form a new one. So only its store can prove that a cluster has one pod.
least_pods() {
  local count=$1 data=${NACRE_DATA_DIR:-$(property nacre.data-dir)} scratch=${TMPDIR:-/tmp}
  data=${data:-data}
  [[ -w $scratch ]] || scratch=$data
  if [[ $(TMPDIR=$scratch nacre store check "$data" 2>/dev/null) =~ ,\ ([1-9][0-9]*)\ voter ]]; then
    echo $((BASH_REMATCH[1] < 3 ? BASH_REMATCH[1] : 3))
  else
    echo $((count == 1 ? 3 : count))
  fi
}

# Nacos' Helm chart doesn't tell a pod how many there are. Counts their names in DNS, until the
# number has been the same for 10 s. One of them may be missing, because it restarts.
count_pods() {
  [[ ${MODE:-} == cluster && -n ${SERVICE_NAME:-} && -n ${POD_NAMESPACE:-} ]] || return 0
  [[ -z ${NACOS_SERVERS:-}${MEMBER_LIST:-}${NACOS_REPLICAS:-} ]] || return 0
  local domain=$SERVICE_NAME.$POD_NAMESPACE.svc.${DOMAIN_NAME:-cluster.local} same=0 count least i
  NACOS_REPLICAS=0
  echo "nacre: NACOS_REPLICAS is not set, counting the pods of $domain"
  while ((same < 10)); do
    if ((SECONDS > 300)); then
      echo "nacre: DNS has no stable list of pods; set NACOS_REPLICAS to their number" >&2
      exit 1
    fi
    sleep 1
    count=0
    for i in {0..9}; do
      ! getent hosts "${HOSTNAME%-*}-$i.$domain" >/dev/null || count=$((i + 1))
    done
    ((same = count > 0 && count == NACOS_REPLICAS ? same + 1 : 0)) || true
    NACOS_REPLICAS=$count
  done
  if ((count < 3)); then
    least=$(least_pods "$count")
    ((count >= least)) || NACOS_REPLICAS=$least
  fi
  echo "nacre: the size of the cluster is taken to be $NACOS_REPLICAS, and DNS shows $count;" \
    "for another size, set NACOS_REPLICAS to the number of pods"
  export NACOS_REPLICAS
}

# Sets a variable, unless it or its key in a properties file has a value.
set_default() {
  local key=$1 name=$2 value=$3
  [[ -z ${!name:-} ]] || return 0
  ! property_lines "$key" >/dev/null || return 0
  export "$name=$value"
}

choose_console_port() {
  # Kubernetes sets the variable to a URL if there is a service called nacos-console.
  [[ ${NACOS_CONSOLE_PORT:-} != *://* ]] || unset NACOS_CONSOLE_PORT
  case ${NACOS_DEPLOYMENT_TYPE:-$(java_option nacos.deployment.type)} in
    console)
      echo "nacre: nacre has no separate console; remove the container with NACOS_DEPLOYMENT_TYPE=console" >&2
      exit 1
      ;;
    server) export NACOS_CONSOLE_PORT=0 ;;
    '') [[ $(property nacos.deployment.type) != server ]] || export NACOS_CONSOLE_PORT=0 ;;
  esac
  set_default nacos.console.port NACOS_CONSOLE_PORT 8080
}

export HOME=$home
cd "$home"
[[ -d data ]] || mkdir -m 700 data
become_nacos "$@"
arguments=("$@")
[[ ${1:-} != -* ]] || ignore_arguments "$@" # commands have options with one letter
find_properties
choose_mode
choose_console_port
[[ ! -w logs ]] || set_default nacre.log.file NACRE_LOG_FILE logs/nacre.log
set_default nacre.container-layer NACRE_CONTAINER_LAYER /home
# The images of databases run the files in this folder, so projects already mount their SQL there.
if [[ -d /docker-entrypoint-initdb.d ]]; then
  set_default nacre.import.initial NACRE_IMPORT_INITIAL /docker-entrypoint-initdb.d
fi
count_pods
exec nacre "${arguments[@]}"
