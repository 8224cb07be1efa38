/**
 * Returns the shell functions and variables that the commands in test/support/data/containers use.
 * @param debian the `docker run` arguments that select a Debian image
 */
export function prelude(debian: string): string {
	return `ALPINE=alpine; DEBIAN='${debian}'
why() { docker create --name rt-c "$@" >/dev/null && docker start rt-c 2>&1 >/dev/null | head -1; docker rm -f rt-c >/dev/null 2>&1; }
state() { docker inspect -f "$1" rt-c; docker rm -f rt-c >/dev/null; }
signal() { n=$1; shift; docker run -d --name rt-c "$@" >/dev/null; sleep 0.5; docker kill -s $n rt-c >/dev/null; sleep 1.5; docker logs rt-c; state '{{.State.Status}} {{.State.ExitCode}}'; }
limited() { docker run --name rt-c -m 12m "$@"; state '{{.State.ExitCode}} {{.State.OOMKilled}}'; }
`;
}
