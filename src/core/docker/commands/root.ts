import type { CommandTree } from '../help.ts';

/** The description and global flags of the `docker` command. */
export const ROOT: CommandTree['root'] = {
	short: 'A self-sufficient runtime for containers',
	flags: [
		{ name: 'config', type: 'string', def: '/root/.docker', text: 'Location of client config files' },
		{
			name: 'context',
			short: 'c',
			type: 'string',
			text: 'Name of the context to use to connect to the daemon (overrides DOCKER_HOST env var and default context set with "docker context use")'
		},
		{ name: 'debug', short: 'D', type: 'bool', text: 'Enable debug mode' },
		{
			name: 'host',
			short: 'H',
			type: 'list',
			text: 'Daemon socket to connect to',
			shownType: 'string',
			once: 'specify only one -H',
			was: { '28.2': { shownType: 'list', once: '' }, '20.10': { text: 'Daemon socket(s) to connect to' } }
		},
		{
			name: 'log-level',
			short: 'l',
			type: 'string',
			def: 'info',
			text: 'Set the logging level ("debug", "info", "warn", "error", "fatal")',
			was: { '20.10': { text: 'Set the logging level ("debug"|"info"|"warn"|"error"|"fatal")' } }
		},
		{ name: 'tls', type: 'bool', text: 'Use TLS; implied by --tlsverify', leftOut: true },
		{
			name: 'tlscacert',
			type: 'string',
			def: '/root/.docker/ca.pem',
			text: 'Trust certs signed only by this CA',
			leftOut: true
		},
		{
			name: 'tlscert',
			type: 'string',
			def: '/root/.docker/cert.pem',
			text: 'Path to TLS certificate file',
			leftOut: true
		},
		{ name: 'tlskey', type: 'string', def: '/root/.docker/key.pem', text: 'Path to TLS key file', leftOut: true },
		{ name: 'tlsverify', type: 'bool', text: 'Use TLS and verify the remote', leftOut: true },
		{ name: 'version', short: 'v', type: 'bool', text: 'Print version information and quit' }
	]
};
