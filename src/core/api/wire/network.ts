import type { Labels } from './meta.ts';

export interface IpamConfig {
	Subnet?: string;
	IPRange?: string;
	Gateway?: string;
	AuxiliaryAddresses?: Record<string, string>;
}

export interface Ipam {
	Driver: string;
	Options: Record<string, string> | null;
	Config: IpamConfig[] | null;
}

export interface NetworkContainer {
	Name: string;
	EndpointID: string;
	MacAddress: string;
	IPv4Address: string;
	IPv6Address: string;
}

/** A service on an overlay network, as shown by `docker network inspect --verbose`. */
export interface NetworkService {
	/** The service's virtual IP, or `<nil>` if it has none. */
	VIP: string;
	Ports: string[];
	LocalLBIndex: number;
	Tasks: { Name: string; EndpointID: string; EndpointIP: string; Info: Record<string, string> | null }[];
}

/** A local or swarm network, as returned by GET /networks and /networks/{id}. */
export interface Network {
	Name: string;
	Id: string;
	Created: string;
	Scope: 'local' | 'swarm' | 'global';
	Driver: string;
	/** Added in API 1.48. */
	EnableIPv4?: boolean;
	EnableIPv6: boolean;
	IPAM: Ipam;
	Internal: boolean;
	Attachable: boolean;
	Ingress: boolean;
	ConfigFrom: { Network: string };
	ConfigOnly: boolean;
	/** The attached containers. Empty in list responses, and null for a swarm network that isn't present on this node. */
	Containers: Record<string, NetworkContainer> | null;
	Options: Record<string, string> | null;
	Labels: Labels | null;
	/** The engines on this overlay network, as discovered through gossip. */
	Peers?: { Name: string; IP: string }[];
	/** Only included with `?verbose=true`. */
	Services?: Record<string, NetworkService>;
	/** Added in API 1.52. Omitted in list responses. */
	Status?: NetworkStatus;
}

export interface NetworkStatus {
	IPAM: { Subnets?: Record<string, { IPsInUse: number; DynamicIPsAvailable: number }> };
}

export interface NetworkCreateRequest {
	Name: string;
	CheckDuplicate?: boolean;
	Driver?: string;
	Scope?: string;
	EnableIPv4?: boolean;
	EnableIPv6?: boolean;
	IPAM?: Partial<Ipam> | null;
	Internal?: boolean;
	Attachable?: boolean;
	Ingress?: boolean;
	ConfigOnly?: boolean;
	ConfigFrom?: { Network: string } | null;
	Options?: Record<string, string> | null;
	Labels?: Labels | null;
}

export interface NetworkCreateResponse {
	Id: string;
	Warning: string;
}

export interface EndpointSettings {
	IPAMConfig: { IPv4Address?: string; IPv6Address?: string; LinkLocalIPs?: string[] } | null;
	Links: string[] | null;
	Aliases: string[] | null;
	MacAddress?: string;
	DriverOpts: Record<string, string> | null;
	GwPriority?: number;
	NetworkID: string;
	EndpointID: string;
	Gateway: string;
	IPAddress: string;
	IPPrefixLen: number;
	IPv6Gateway: string;
	GlobalIPv6Address: string;
	GlobalIPv6PrefixLen: number;
	DNSNames?: string[] | null;
}

export interface NetworkPruneResponse {
	NetworksDeleted: string[] | null;
}
