import type { ServiceSettings, ServiceSummary } from '../trace-events.ts';

/** The settings of a task that we're told of, with their keys in a stack file. */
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

/** Which of them differ between two versions of a service. Their values may be passwords, so only the keys are named. */
export function changedSettings(before: ServiceSummary, after: ServiceSummary): string[] {
	const valueOf = ({ settings }: ServiceSummary, name: string): string =>
		JSON.stringify(settings?.value[name as keyof typeof KEYS]);
	return Object.entries(KEYS).flatMap(([name, key]) => (valueOf(before, name) === valueOf(after, name) ? [] : key));
}
