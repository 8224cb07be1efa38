import type { Driver, Labels, ObjectMeta } from './meta.ts';

export interface SwarmSpec {
	Name?: string;
	Labels?: Labels | null;
	/** Controls which joining nodes are accepted automatically. Only used in Docker 1.12.0-rc1. */
	AcceptancePolicy?: { Policies: { Role: string; Autoaccept: boolean; Secret?: string | null }[] };
	Orchestration?: { TaskHistoryRetentionLimit?: number };
	Raft?: {
		SnapshotInterval?: number;
		KeepOldSnapshots?: number;
		LogEntriesForSlowFollowers?: number;
		ElectionTick?: number;
		HeartbeatTick?: number;
	};
	/** `HeartbeatPeriod` is in nanoseconds. */
	Dispatcher?: { HeartbeatPeriod?: number };
	CAConfig?: {
		/** Lifetime of node certificates, in nanoseconds. */
		NodeCertExpiry?: number;
		ExternalCAs?: { Protocol: string; URL: string; Options?: Record<string, string>; CACert?: string }[];
		SigningCACert?: string;
		SigningCAKey?: string;
		ForceRotate?: number;
	};
	TaskDefaults?: { LogDriver?: Driver };
	EncryptionConfig?: { AutoLockManagers: boolean };
}

export interface TlsInfo {
	TrustRoot?: string;
	/** Base64-encoded. */
	CertIssuerSubject?: string;
	/** Base64-encoded. */
	CertIssuerPublicKey?: string;
}

/** The swarm's settings without its join tokens, as included in `docker info`. */
export interface ClusterInfo extends ObjectMeta {
	ID: string;
	Spec: SwarmSpec;
	TLSInfo: TlsInfo;
	RootRotationInProgress: boolean;
	DefaultAddrPool: string[] | null;
	SubnetSize: number;
	DataPathPort: number;
}

/** Response of GET /swarm. */
export interface Swarm extends ClusterInfo {
	/** Absent in Docker 1.12.0-rc1, which had no join tokens. */
	JoinTokens?: { Worker: string; Manager: string };
}

/** Request body of POST /swarm/init. */
export interface SwarmInitRequest {
	ListenAddr?: string;
	AdvertiseAddr?: string;
	DataPathAddr?: string;
	DataPathPort?: number;
	ForceNewCluster?: boolean;
	Spec?: SwarmSpec;
	AutoLockManagers?: boolean;
	Availability?: string;
	DefaultAddrPool?: string[] | null;
	SubnetSize?: number;
}

/** Request body of POST /swarm/join. */
export interface SwarmJoinRequest {
	ListenAddr?: string;
	AdvertiseAddr?: string;
	DataPathAddr?: string;
	RemoteAddrs?: string[] | null;
	JoinToken?: string;
	Availability?: string;
	/** Docker 1.12.0-rc1 uses the following three fields instead of a join token. */
	Manager?: boolean;
	Secret?: string;
	CACertHash?: string;
}

export interface UnlockKeyResponse {
	UnlockKey: string;
}

/** The `Swarm` field in the response of GET /info. */
export interface SwarmInfo {
	NodeID: string;
	NodeAddr: string;
	LocalNodeState: 'inactive' | 'pending' | 'active' | 'error' | 'locked';
	ControlAvailable: boolean;
	Error: string;
	RemoteManagers: { NodeID: string; Addr: string }[] | null;
	Nodes?: number;
	Managers?: number;
	Cluster?: ClusterInfo;
	Warnings?: string[];
	/** Digest of the root certificate ('sha256:…'). Only used in Docker 1.12.0-rc1. */
	CACertHash?: string;
}
