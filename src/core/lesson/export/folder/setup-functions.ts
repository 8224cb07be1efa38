import { functionsFor } from '../script-functions.ts';

const OWN = String.raw`# on MACHINE COMMAND. RUN can name a program that takes the place of ssh: RUN srv1 'docker ps'.
on() {
	local host
	host=SSH_$(printf %s "$1" | tr 'a-z.-' 'A-Z__')
	if [ "$1" = "$laptop" ]; then
		(cd "$WORK" && bash -c "$2")
	elif [ -n "${'$'}{RUN:-}" ]; then
		"$RUN" "$1" "$2" </dev/null
	else
		ssh "${'$'}{terminal:--n}" -o ConnectTimeout=10 "${'$'}{!host}" "$2"
	fi
}

# fill TEXT: sets "filled" to the text with real values in place of its placeholders.
fill() {
	local name value dollar='$'
	filled=$1
	for name in $settings $values WORK MANAGER_TOKEN WORKER_TOKEN; do
		case $filled in *__${'$'}{name}_*) ;; *) continue ;; esac
		case $name in
		MANAGER_TOKEN) value=$(token manager) || failed ;;
		WORKER_TOKEN) value=$(token worker) || failed ;;
		*) value=${'$'}{!name} ;;
		esac
		filled=${'$'}{filled//__${'$'}{name}__/$value}
		value=${'$'}{value//$dollar/$dollar$dollar}
		filled=${'$'}{filled//__${'$'}{name}_ESCAPED__/$value}
	done
}

# Counts and shows a step. Fails if the step comes before the one to start from.
begin() {
	number=$((number + 1))
	[ "$number" -ge "$from" ] && printf '\n[%s] %s\n' "$number" "$1"
}

failed() {
	stop "Step $number failed. Fix the cause, then continue with: bash setup.sh $number"
}

# copy MACHINE FILE PATH [MODE]
copy() {
	begin "$1: $3" || return 0
	local text path
	fill "$3"
	path=$filled
	text=$(cat "$2" && echo .) || failed
	fill "${'$'}{text%.}"
	(save_file "$1" "$path" "$filled" "${'$'}{4:-}" >/dev/null) || failed
}

# needs FILE: stops before anything is changed, if a file that was left out of the download is still missing.
needs() {
	[ -f "$1" ] || stop "$1 is missing, because Swarmlab couldn't check it for passwords. See README.md."
}

# left_out MACHINE: stands for a command that was left out of the download.
left_out() {
	begin "$1: a command that was left out" || return 0
	stop "Swarmlab couldn't check this command for passwords. Run it on $1 yourself, then continue with: bash setup.sh $((number + 1))"
}

# create_private MACHINE PATH: creates the file that the next step writes a password to, so that others can never read it.
create_private() {
	begin "$1: private file $2" || return 0
	fill "$2"
	create_file "$1" "$filled" 600 || failed
}

# make_private MACHINE PATH: hides a file from other users, if the last step has created it.
make_private() {
	begin "$1: private file $2" || return 0
	local path
	fill "$2"
	path=$(printf %q "$filled")
	on "$1" "[ ! -e $path ] || chmod go-rwx -- $path" || failed
}

# run MACHINE COMMAND. Checks such as "|| exit" were added to your commands, so that loops and pipes hide no failure.
run() {
	begin "$1: $2" || return 0
	fill "$2"
	on "$1" "$filled" || failed
}

# Like run, for a command that asks you questions.
interact() {
	local terminal=-t
	run "$@"
}

# Like run, for a command that may have to wait for a service or a certificate.
retry() {
	begin "$1: $2" || return 0
	local end=$((SECONDS + 90))
	fill "$2"
	until on "$1" "$filled"; do
		[ "$SECONDS" -lt "$end" ] || failed
		sleep 10
	done
}

# remember NAME MACHINE COMMAND: saves the password or hash that the command prints.
remember() {
	begin "$2: $3" || return 0
	local value
	fill "$3"
	value=$(on "$2" "$filled") && [ -n "$value" ] || failed
	printf '%s=%q\n' "$1" "${'$'}{value#*:}" >>"$WORK/values.sh" || failed
	. "$WORK/values.sh"
}

# machine_of SERVICE: a machine that's running one of its tasks.
machine_of() {
	ask "docker service ps -f desired-state=running --format '{{.Node}}' $1" | head -n 1
}

# Also sets "updates" to a line for each service, with the state of its last update.
all_running() {
	local replicas
	updates=
	replicas=$(ask "docker service ls --format '{{.Replicas}}'") || return
	[ -n "$replicas" ] || return 0
	echo "$replicas" | awk -F '[/ ]' '$1 != $2 && !/completed/ { exit 1 }' || return
	updates=$(ask "ids=\$(docker service ls -q) && docker service inspect --format '{{.Spec.Name}} {{json .UpdateStatus}}' \$ids") || return
	! echo "$updates" | grep -Eq '"(updating|rollback_started)"'
}

# settle [SECONDS]: gives the services time to start.
settle() {
	[ "$number" -ge "$from" ] || return 0
	local end=$((SECONDS + ${'$'}{1:-120}))
	echo 'Waiting for the services'
	sleep 5
	until all_running || [ "$SECONDS" -ge "$end" ]; do sleep 5; done
}

# prepare [STEP]: checks the settings and the machines before anything is changed.
prepare() {
	local name machine state
	number=0 from=${'$'}{1:-1} WORK=$PWD/work
	case $from in *[!0-9]*) stop 'Usage: bash setup.sh [STEP]' ;; esac
	[ -z "$laptop" ] || case $WORK in *' '*) stop 'Move this folder to a path without spaces.' ;; esac
	for name in $settings; do
		case $name in SSH_*) [ -z "${'$'}{RUN:-}" ] || continue ;; esac
		[ -n "${'$'}{!name}" ] || stop "Set $name in settings.sh."
		case " $verbatim " in *" $name "*) continue ;; esac
		case ${'$'}{!name} in *[!A-Za-z0-9@:/.+=_-]*) stop "$name can only have letters, digits and @:/.+=_-" ;; esac
	done
	mkdir -p "$WORK" && chmod 700 "$WORK" && touch "$WORK/values.sh" && . "$WORK/values.sh" || exit
	chmod 600 settings.sh "$WORK/values.sh" || exit
	# Otherwise, bash 5.2 gives "&" in a password a special meaning.
	shopt -u patsub_replacement 2>/dev/null
	for machine in $machines; do
		name=$(on "$machine" hostname) || stop "Can't reach $machine."
		[ "$name" = "$machine" ] || stop "$machine has another host name: $name. Change it with hostnamectl set-hostname $machine"
		[ -z "${'$'}{1:-}" ] || continue
		# Docker may not be installed yet, which gives the exit code 127.
		state=$(on "$machine" "docker info --format '{{.Swarm.LocalNodeState}}'" 2>/dev/null) || [ $? = 127 ] ||
			stop "Can't find out whether $machine is in a swarm. Check that docker info works there."
		case $state in
		active | pending | locked | error) stop "$machine is already in a swarm. Use fresh servers, or name the step to continue with." ;;
		esac
	done
}

finish() {
	settle 300
	ask 'docker service ls' || stop "No manager answers, so the services couldn't be checked."
	all_running || stop "Some services aren't running. Find out why with: docker service ps --no-trunc SERVICE"
	local names
	names=$(echo "$updates" | awk '/"(paused|rollback_paused|rollback_completed)"/ { printf " %s", $1 }')
	[ -z "$names" ] || stop "The last update was paused or rolled back for:$names. Find out why with: docker service ps --no-trunc SERVICE"
	echo 'All services are running.'
}
`;

/** The text of functions.sh, which setup.sh loads. */
export const setupFunctions = (): string =>
	`# The functions that setup.sh uses.\n${functionsFor('stop ask token create_file save_file', ['on'])}\n${OWN}`;
