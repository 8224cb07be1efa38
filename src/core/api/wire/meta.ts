/** The version of a swarm object, used to detect conflicting updates. */
export interface ObjectVersion {
	Index: number;
}

export interface ObjectMeta {
	Version: ObjectVersion;
	CreatedAt: string;
	UpdatedAt: string;
}

export type Labels = Record<string, string>;

export interface Driver {
	Name?: string;
	Options?: Record<string, string>;
}

export interface IdResponse {
	ID: string;
}
