const MANAGER_COMMANDS =
	/^docker (?:(?:config|node|secret|service|stack(?! config)) |network create$|swarm (?:ca|join-token|unlock-key|update)$)/;

/**
 * Returns true if a program only works through a manager. `docker network create` counts, although a local network needs none.
 * @param name a program's name, with Docker's subcommands, such as `docker service ls`
 */
export const needsManager = (name: string): boolean => MANAGER_COMMANDS.test(name);
