import type { ServiceSettings, ServiceSummary } from '../../trace-events.ts';

/** Maps the task settings that appear in trace events to their keys in a stack file. */
const KEYS = {
	env: 'environment',
	hostname: 'hostname',
	secrets: 'secrets',
	configs: 'configs',
	mounts: 'volumes',
	constraints: 'constraints',
	spread: 'preferences',
	maxPerNode: 'max_replicas_per_node',
	reserved: 'reservations',
	limit: 'limits',
	healthcheck: 'healthcheck',
	grace: 'stop_grace_period',
	stopSignal: 'stop_signal',
	restart: 'restart_policy',
	logOptions: 'logging'
} satisfies Partial<Record<keyof ServiceSettings, string>>;

/**
 * Returns the keys of the settings that differ between two versions of a service. Values are omitted, because they may
 * be passwords.
 */
export function changedSettings(before: ServiceSummary, after: ServiceSummary): string[] {
	const valueOf = ({ settings }: ServiceSummary, name: string): string =>
		JSON.stringify(settings?.value[name as keyof typeof KEYS]);
	return Object.entries(KEYS).flatMap(([name, key]) => (valueOf(before, name) === valueOf(after, name) ? [] : key));
}
