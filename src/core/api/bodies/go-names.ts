/**
 * Go's qualified names for the structs in shapes.ts. Unlisted structs are in package `swarm`. Source: error messages of
 * a real Docker 20.10.24.
 */
const STRUCTS: Readonly<Record<string, string>> = {
	ContainerConfigWrapper: 'runconfig.ContainerConfigWrapper',
	ContainerUpdate: 'container.UpdateConfig',
	ContainerRestartPolicy: 'container.RestartPolicy',
	HostConfig: 'container.HostConfig',
	HealthConfig: 'container.HealthConfig',
	LogConfig: 'container.LogConfig',
	DeviceMapping: 'container.DeviceMapping',
	PortBinding: 'nat.PortBinding',
	Ulimit: 'units.Ulimit',
	Mount: 'mount.Mount',
	NetworkingConfig: 'network.NetworkingConfig',
	EndpointSettings: 'network.EndpointSettings',
	EndpointIPAMConfig: 'network.EndpointIPAMConfig',
	NetworkCreateRequest: 'types.NetworkCreateRequest',
	ConnectOptions: 'types.NetworkConnect',
	DisconnectOptions: 'types.NetworkDisconnect',
	IPAM: 'network.IPAM',
	IPAMConfig: 'network.IPAMConfig',
	ConfigSource: 'network.ConfigReference',
	VolumeCreateBody: 'volume.VolumeCreateBody',
	ExecConfig: 'types.ExecConfig',
	ExecStartCheck: 'types.ExecStartCheck',
	AuthConfig: 'types.AuthConfig',
	Empty: 'struct {}'
};

/** The Go types that error messages show for these fields, instead of the types in shapes.ts. */
const FIELDS: Readonly<Record<string, string>> = {
	'HostConfig.PortBindings': 'nat.PortMap',
	'ContainerConfigWrapper.ExposedPorts': 'nat.PortSet',
	'ContainerConfigWrapper.StopTimeout': 'int',
	'ContainerRestartPolicy.MaximumRetryCount': 'int',
	'NetworkingConfig.EndpointsConfig': 'map[string]*network.EndpointSettings',
	'HealthConfig.Interval': 'time.Duration',
	'HealthConfig.Timeout': 'time.Duration',
	'HealthConfig.StartPeriod': 'time.Duration',
	'HealthConfig.Retries': 'int',
	'RestartPolicy.Delay': 'time.Duration',
	'RestartPolicy.Window': 'time.Duration',
	'UpdateConfig.Delay': 'time.Duration',
	'UpdateConfig.Monitor': 'time.Duration',
	'ContainerSpec.StopGracePeriod': 'time.Duration',
	'FileTarget.Mode': 'fs.FileMode',
	'Mount.Type': 'mount.Type'
};

/**
 * Returns a type's name as it appears in Go's error messages.
 * @param place the qualified field name, such as 'Mount.Type', or '' for the whole body
 */
export function goType(type: string, place: string): string {
	const parts = /^((?:\[\]|map\[string\])*)[*!]?([A-Z]\w*)$/.exec(type.replace(/^!/, ''));
	// FIELDS names the type of a whole slice or map, so don't use it for a single element.
	const isItem = parts?.[1] === '';
	if (!isItem && place in FIELDS) return FIELDS[place]!;
	if (!parts) return type.replaceAll(/[*!]/g, '');
	return `${parts[1]!}${STRUCTS[parts[2]!] ?? `swarm.${parts[2]!}`}`;
}

/** Returns a struct's unqualified name, as it appears in Go's error messages. */
export function goStruct(name: string, path: string): string {
	if (name === 'FileTarget')
		return path.includes('.Secrets.') ? 'SecretReferenceFileTarget' : 'ConfigReferenceFileTarget';
	return (STRUCTS[name] ?? name).replace(/^\w+\./, '');
}
