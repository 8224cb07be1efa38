import type { Driver, Labels, ObjectMeta } from './meta.ts';

/** The spec of a swarm config. `Data` is base64-encoded. */
export interface ConfigSpec {
	Name: string;
	Labels: Labels | null;
	Data?: string;
	Templating?: Driver;
}

export interface Config extends ObjectMeta {
	ID: string;
	Spec: ConfigSpec;
}
