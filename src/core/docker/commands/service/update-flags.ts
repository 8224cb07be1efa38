import type { Flag } from '../../command.ts';
import {
	checkDomain,
	checkGenericResource,
	checkHost,
	checkIpAddress,
	checkLabel,
	checkVariable
} from '../../values/checks.ts';
import { MOUNT_TYPE } from '../mounts.ts';

/** Flags that only `service update` has. They're applied in spec-update.ts. */
export const UPDATE_FLAGS: readonly Flag[] = [
	{ name: 'args', type: 'command', text: 'Service command args' },
	{ name: 'config-add', type: 'config', api: '1.30', text: 'Add or update a config file on a service' },
	{ name: 'config-rm', type: 'list', api: '1.30', text: 'Remove a configuration file' },
	{ name: 'constraint-add', type: 'list', text: 'Add or update a placement constraint' },
	{ name: 'constraint-rm', type: 'list', text: 'Remove a constraint' },
	{ name: 'container-label-add', type: 'list', check: checkLabel, text: 'Add or update a container label' },
	{ name: 'container-label-rm', type: 'list', text: 'Remove a container label by its key' },
	{ name: 'dns-add', type: 'list', check: checkIpAddress, api: '1.25', text: 'Add or update a custom DNS server' },
	{ name: 'dns-option-add', type: 'list', api: '1.25', text: 'Add or update a DNS option' },
	{ name: 'dns-option-rm', type: 'list', api: '1.25', text: 'Remove a DNS option' },
	{ name: 'dns-rm', type: 'list', api: '1.25', text: 'Remove a custom DNS server' },
	{
		name: 'dns-search-add',
		type: 'list',
		check: checkDomain,
		api: '1.25',
		text: 'Add or update a custom DNS search domain'
	},
	{ name: 'dns-search-rm', type: 'list', api: '1.25', text: 'Remove a DNS search domain' },
	{ name: 'env-add', type: 'list', check: checkVariable, text: 'Add or update an environment variable' },
	{ name: 'env-rm', type: 'list', text: 'Remove an environment variable' },
	{ name: 'force', type: 'bool', api: '1.25', text: 'Force update even if no changes require it' },
	{ name: 'generic-resource-add', type: 'list', check: checkGenericResource, text: 'Add a Generic resource' },
	{ name: 'generic-resource-rm', type: 'list', text: 'Remove a Generic resource' },
	{ name: 'group-add', type: 'list', api: '1.25', text: 'Add an additional supplementary user group to the container' },
	{
		name: 'group-rm',
		type: 'list',
		api: '1.25',
		text: 'Remove a previously added supplementary user group from the container'
	},
	{
		name: 'host-add',
		type: 'list',
		check: checkHost,
		api: '1.32',
		text: 'Add a custom host-to-IP mapping ("host:ip")',
		was: { '20.10': { text: 'Add a custom host-to-IP mapping (host:ip)' } }
	},
	{
		name: 'host-rm',
		type: 'list',
		api: '1.25',
		text: 'Remove a custom host-to-IP mapping ("host:ip")',
		was: { '20.10': { text: 'Remove a custom host-to-IP mapping (host:ip)' } }
	},
	{ name: 'image', type: 'string', text: 'Service image tag' },
	{ name: 'label-add', type: 'list', check: checkLabel, text: 'Add or update a service label' },
	{ name: 'label-rm', type: 'list', text: 'Remove a label by its key' },
	{ name: 'mount-add', ...MOUNT_TYPE, text: 'Add or update a mount on a service' },
	{ name: 'mount-rm', type: 'list', text: 'Remove a mount by its target path' },
	{ name: 'network-add', type: 'network', api: '1.29', text: 'Add a network' },
	{ name: 'network-rm', type: 'list', api: '1.29', text: 'Remove a network' },
	{ name: 'placement-pref-add', type: 'pref', api: '1.28', text: 'Add a placement preference' },
	{ name: 'placement-pref-rm', type: 'pref', api: '1.28', text: 'Remove a placement preference' },
	{ name: 'publish-add', type: 'port', text: 'Add or update a published port' },
	{ name: 'publish-rm', type: 'port', text: 'Remove a published port by its target port' },
	{ name: 'rollback', type: 'bool', api: '1.25', text: 'Rollback to previous specification' },
	{ name: 'secret-add', type: 'secret', api: '1.25', text: 'Add or update a secret on a service' },
	{ name: 'secret-rm', type: 'list', api: '1.25', text: 'Remove a secret' },
	{ name: 'sysctl-add', type: 'list', api: '1.40', text: 'Add or update a Sysctl option' },
	{ name: 'sysctl-rm', type: 'list', api: '1.40', text: 'Remove a Sysctl option' },
	{ name: 'ulimit-add', type: 'ulimit', def: '[]', api: '1.41', text: 'Add or update a ulimit option' },
	{ name: 'ulimit-rm', type: 'list', api: '1.41', text: 'Remove a ulimit option' }
];
