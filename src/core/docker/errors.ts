/**
 * An expected failure, with a message for stderr and an exit code. Other uncaught errors are bugs in the simulator.
 */
export class CliError extends Error {
	override name = 'CliError';
	constructor(
		message: string,
		readonly exitCode = 1
	) {
		super(message);
	}
}

/**
 * An error response from the engine. `daemonMessage` is the message without the "Error response from daemon" prefix.
 */
export class EngineError extends CliError {
	override name = 'EngineError';
	constructor(
		readonly status: number,
		readonly daemonMessage: string,
		message = `Error response from daemon: ${daemonMessage}`
	) {
		super(message);
	}
}

/** Thrown if the engine's address can't be determined, because the host or context is invalid. */
export class EndpointError extends CliError {
	override name = 'EndpointError';
}

/** Thrown if the client can't connect to the engine. */
export class ConnectionError extends CliError {
	override name = 'ConnectionError';
}

/** Thrown for an invalid flag value. The flag parser prefixes the message with the flag's name and value. */
export class ValueError extends Error {
	override name = 'ValueError';
}
