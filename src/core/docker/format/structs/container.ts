/** Source: moby api/types/container, mount, blkiodev, go-connections/nat. The grammar is in ../types.ts. */
export const CONTAINER_TYPES = `
= container.Isolation string
= container.NetworkMode string
= container.RestartPolicyMode string
= container.CgroupnsMode string
= container.IpcMode string
= container.CgroupSpec string
= container.PidMode string
= container.UTSMode string
= container.UsernsMode string
= container.ContainerState string
= container.HealthStatus string
= strslice.StrSlice []string
= nat.Port string
= nat.PortMap map[nat.Port][]nat.PortBinding
= nat.PortSet map[nat.Port]struct {}
= mount.Type string
= mount.Propagation string
= mount.Consistency string
nat.PortBinding
  HostIP string @HostIp
  HostPort string
container.InspectResponse was types.ContainerJSON until 20.10
  + *container.ContainerJSONBase
  Mounts []container.MountPoint
  Config *container.Config
  NetworkSettings *container.NetworkSettings
  ImageManifestDescriptor *v1.Descriptor ? since 28.2
container.ContainerJSONBase was types.ContainerJSONBase until 20.10
  ID string @Id
  Created string
  Path string
  Args []string
  State *container.State
  Image string
  ResolvConfPath string
  HostnamePath string
  HostsPath string
  LogPath string
  Node *types.ContainerNode ? until 20.10
  Name string
  RestartCount int
  Driver string
  Platform string since 19.03
  MountLabel string
  ProcessLabel string
  AppArmorProfile string
  ExecIDs []string
  HostConfig *container.HostConfig
  GraphDriver storage.DriverData until 28.2
  GraphDriver *storage.DriverData ? since 29
  Storage *storage.Storage ? since 29
  SizeRw *int64 ?
  SizeRootFs *int64 ?
types.ContainerNode
  ID string
  IPAddress string @IP
  Addr string
  Name string
  Cpus int
  Memory int64
  Labels map[string]string
container.State was types.ContainerState until 20.10
  Status container.ContainerState
  Running bool
  Paused bool
  Restarting bool
  OOMKilled bool
  Dead bool
  Pid int
  ExitCode int
  Error string
  StartedAt string
  FinishedAt string
  Health *container.Health ?
container.Health was types.Health until 20.10
  Status container.HealthStatus
  FailingStreak int
  Log []*container.HealthcheckResult
container.HealthcheckResult was types.HealthcheckResult until 20.10
  Start time.Time
  End time.Time
  ExitCode int
  Output string
storage.DriverData was types.GraphDriverData until 20.10
  Name string until 1.12.3
  Data map[string]string
  Name string since 19.03
storage.Storage
  RootFS *storage.RootFSStorage ?
storage.RootFSStorage
  Snapshot *storage.RootFSStorageSnapshot ?
storage.RootFSStorageSnapshot
  Name string ?
container.MountPoint was types.MountPoint until 20.10
  Type mount.Type ? since 19.03
  Name string ?
  Source string
  Destination string
  Driver string ?
  Mode string
  RW bool
  Propagation mount.Propagation
container.Config
  Hostname string
  Domainname string
  User string
  AttachStdin bool
  AttachStdout bool
  AttachStderr bool
  ExposedPorts nat.PortSet ?
  Tty bool
  OpenStdin bool
  StdinOnce bool
  Env []string
  Cmd strslice.StrSlice
  Healthcheck *container.HealthConfig ?
  ArgsEscaped bool ?
  Image string
  Volumes map[string]struct {}
  WorkingDir string
  Entrypoint strslice.StrSlice
  NetworkDisabled bool ?
  MacAddress string ? until 28.2
  OnBuild []string until 28.2
  OnBuild []string ? since 29
  Labels map[string]string
  StopSignal string ?
  StopTimeout *int ?
  Shell strslice.StrSlice ?
container.HealthConfig
  Test []string ?
  Interval time.Duration ?
  Timeout time.Duration ?
  StartPeriod time.Duration ? since 19.03
  StartInterval time.Duration ? since 28.2
  Retries int ?
container.LogConfig
  Type string
  Config map[string]string
container.RestartPolicy
  Name container.RestartPolicyMode
  MaximumRetryCount int
container.Ulimit
  Name string
  Hard int64
  Soft int64
container.DeviceMapping
  PathOnHost string
  PathInContainer string
  CgroupPermissions string
container.DeviceRequest
  Driver string
  Count int
  DeviceIDs []string
  Capabilities [][]string
  Options map[string]string
container.HostConfig
  Binds []string
  ContainerIDFile string
  LogConfig container.LogConfig
  NetworkMode container.NetworkMode
  PortBindings nat.PortMap
  RestartPolicy container.RestartPolicy
  AutoRemove bool
  VolumeDriver string
  VolumesFrom []string
  ConsoleSize [2]uint since 28.2
  Annotations map[string]string ? since 28.2
  CapAdd strslice.StrSlice
  CapDrop strslice.StrSlice
  Capabilities []string since 19.03 until 19.03
  CgroupnsMode container.CgroupnsMode since 20.10
  DNS []string @Dns
  DNSOptions []string @DnsOptions
  DNSSearch []string @DnsSearch
  ExtraHosts []string
  GroupAdd []string
  IpcMode container.IpcMode
  Cgroup container.CgroupSpec
  Links []string
  OomScoreAdj int
  PidMode container.PidMode
  Privileged bool
  PublishAllPorts bool
  ReadonlyRootfs bool
  SecurityOpt []string
  StorageOpt map[string]string ?
  Tmpfs map[string]string ?
  UTSMode container.UTSMode
  UsernsMode container.UsernsMode
  ShmSize int64
  Sysctls map[string]string ?
  Runtime string ?
  ConsoleSize [2]int until 1.12.3
  ConsoleSize [2]uint since 19.03 until 20.10
  Isolation container.Isolation
  + container.Resources
  Mounts []mount.Mount ? since 19.03
  MaskedPaths []string since 19.03
  ReadonlyPaths []string since 19.03
  Init *bool ? since 19.03
container.Resources
  CPUShares int64 @CpuShares
  Memory int64
  NanoCPUs int64 @NanoCpus since 19.03
  CgroupParent string
  BlkioWeight uint16
  BlkioWeightDevice []*blkiodev.WeightDevice
  BlkioDeviceReadBps []*blkiodev.ThrottleDevice
  BlkioDeviceWriteBps []*blkiodev.ThrottleDevice
  BlkioDeviceReadIOps []*blkiodev.ThrottleDevice
  BlkioDeviceWriteIOps []*blkiodev.ThrottleDevice
  CPUPeriod int64 @CpuPeriod
  CPUQuota int64 @CpuQuota
  CPURealtimePeriod int64 @CpuRealtimePeriod since 19.03
  CPURealtimeRuntime int64 @CpuRealtimeRuntime since 19.03
  CpusetCpus string
  CpusetMems string
  Devices []container.DeviceMapping
  DiskQuota int64 until 1.12.3
  DeviceCgroupRules []string since 19.03
  DeviceRequests []container.DeviceRequest since 19.03
  KernelMemory int64 until 20.10
  KernelMemoryTCP int64 since 19.03 until 20.10
  KernelMemory int64 ? since 28.2 until 28.2
  KernelMemoryTCP int64 ? since 28.2 until 28.2
  MemoryReservation int64
  MemorySwap int64
  MemorySwappiness *int64
  OomKillDisable *bool
  PidsLimit int64 until 1.12.3
  PidsLimit *int64 since 19.03
  Ulimits []*container.Ulimit
  CPUCount int64 @CpuCount
  CPUPercent int64 @CpuPercent
  IOMaximumIOps uint64
  IOMaximumBandwidth uint64
blkiodev.WeightDevice
  Path string
  Weight uint16
blkiodev.ThrottleDevice
  Path string
  Rate uint64
container.NetworkSettings was types.NetworkSettings until 20.10
  + container.NetworkSettingsBase until 28.2
  + container.DefaultNetworkSettings until 28.2
  SandboxID string since 29
  SandboxKey string since 29
  Ports nat.PortMap since 29
  Networks map[string]*network.EndpointSettings
container.NetworkSettingsBase was types.NetworkSettingsBase until 20.10
  Bridge string
  SandboxID string
  SandboxKey string since 28.2
  Ports nat.PortMap since 28.2
  HairpinMode bool
  LinkLocalIPv6Address string
  LinkLocalIPv6PrefixLen int
  Ports nat.PortMap until 20.10
  SandboxKey string until 20.10
  SecondaryIPAddresses []network.Address
  SecondaryIPv6Addresses []network.Address
container.DefaultNetworkSettings was types.DefaultNetworkSettings until 20.10
  EndpointID string
  Gateway string
  GlobalIPv6Address string
  GlobalIPv6PrefixLen int
  IPAddress string
  IPPrefixLen int
  IPv6Gateway string
  MacAddress string
mount.Mount
  Type mount.Type ?
  Source string ?
  Target string ?
  ReadOnly bool ?
  Consistency mount.Consistency ?
  BindOptions *mount.BindOptions ?
  VolumeOptions *mount.VolumeOptions ?
  ImageOptions *mount.ImageOptions ? since 28.2
  TmpfsOptions *mount.TmpfsOptions ?
  ClusterOptions *mount.ClusterOptions ? since 28.2
mount.BindOptions
  Propagation mount.Propagation ?
  NonRecursive bool ?
  CreateMountpoint bool ? since 28.2
  ReadOnlyNonRecursive bool ? since 28.2
  ReadOnlyForceRecursive bool ? since 28.2
mount.VolumeOptions
  NoCopy bool ?
  Labels map[string]string ?
  Subpath string ? since 28.2
  DriverConfig *mount.Driver ?
mount.Driver
  Name string ?
  Options map[string]string ?
mount.ImageOptions
  Subpath string ?
mount.TmpfsOptions
  SizeBytes int64 ?
  Mode fs.FileMode ?
  Options [][]string ? since 28.2
mount.ClusterOptions
`;
