/** An object, or one of its settings. */
export interface Place {
	kind: 'service' | 'node' | 'machine' | 'network' | 'secret' | 'config' | 'image' | 'container' | 'file' | 'swarm';
	/** Empty for the swarm, and for a machine that the solution picks by what's running there. */
	name: string;
	/** The machine of a local network, of an image that hasn't been pushed, or of a file that isn't on the first machine. */
	machine?: string;
	/** The setting's keys, which for a service are those of a stack file. Empty for the object itself. */
	path: string[];
}

export interface Difference {
	place: Place;
	/** An object can be `missing` or `extra`, and a file can be `invalid` YAML or JSON. */
	is: 'missing' | 'extra' | 'invalid' | 'other';
	/** The learner's value and the solution's. Each is empty if it isn't set. Both are left out if one holds a secret. */
	values?: { own: string; solution: string };
}

/** How many of a step's blocks and goals the learner can see. */
export interface Visible {
	blocks: number;
	goals: number;
}
