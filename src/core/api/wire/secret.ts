import type { Driver, Labels, ObjectMeta } from './meta.ts';

/** The spec of a swarm secret. `Data` is base64-encoded, and the API never returns it. */
export interface SecretSpec {
	Name: string;
	Labels: Labels | null;
	Data?: string;
	Driver?: Driver;
	Templating?: Driver;
}

export interface Secret extends ObjectMeta {
	ID: string;
	Spec: SecretSpec;
}
