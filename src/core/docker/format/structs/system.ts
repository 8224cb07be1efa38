/** Source: moby api/types/{system,registry}, docker/cli cli/command/{system,context}. The grammar is in ../types.ts. */
export const SYSTEM_TYPES = `
= time.Duration int64
= json.Number string
= command.Orchestrator string
system.dockerInfo was system.info until 20.10
  + *system.Info ?
  ServerErrors []string ?
  ClientInfo *system.clientInfo ?
  ClientErrors []string ?
system.Info was types.Info until 20.10
  ID string
  Containers int
  ContainersRunning int
  ContainersPaused int
  ContainersStopped int
  Images int
  Driver string
  DriverStatus [][2]string
  SystemStatus [][2]string until 19.03
  SystemStatus [][2]string ? since 20.10
  Plugins system.PluginsInfo
  MemoryLimit bool
  SwapLimit bool
  KernelMemory bool until 20.10
  KernelMemoryTCP bool since 19.03 until 20.10
  KernelMemory bool ? since 28.2 until 28.2
  KernelMemoryTCP bool ? since 28.2 until 28.2
  CPUCfsPeriod bool @CpuCfsPeriod
  CPUCfsQuota bool @CpuCfsQuota
  CPUShares bool
  CPUSet bool
  PidsLimit bool since 19.03
  IPv4Forwarding bool
  BridgeNfIptables bool until 20.10
  BridgeNfIP6tables bool @BridgeNfIp6tables until 20.10
  Debug bool
  NFd int
  OomKillDisable bool
  NGoroutines int
  SystemTime string
  ExecutionDriver string until 1.12.3
  LoggingDriver string
  CgroupDriver string
  CgroupVersion string ? since 20.10
  NEventsListener int
  KernelVersion string
  OperatingSystem string
  OSVersion string since 20.10
  OSType string
  Architecture string
  IndexServerAddress string
  RegistryConfig *registry.ServiceConfig
  NCPU int
  MemTotal int64
  GenericResources []swarm.GenericResource since 19.03
  DockerRootDir string
  HTTPProxy string @HttpProxy
  HTTPSProxy string @HttpsProxy
  NoProxy string
  Name string
  Labels []string
  ExperimentalBuild bool
  ServerVersion string
  ClusterStore string until 19.03
  ClusterAdvertise string until 19.03
  SecurityOptions []string until 1.12.3
  ClusterStore string ? since 20.10 until 20.10
  ClusterAdvertise string ? since 20.10 until 20.10
  Runtimes map[string]system.RuntimeWithStatus
  DefaultRuntime string
  Swarm swarm.Info
  LiveRestoreEnabled bool since 1.12.3
  Isolation container.Isolation since 19.03
  InitBinary string since 19.03
  ContainerdCommit system.Commit since 19.03
  RuncCommit system.Commit since 19.03
  InitCommit system.Commit since 19.03
  SecurityOptions []string since 19.03
  ProductLicense string ? since 19.03
  DefaultAddressPools []system.NetworkAddressPool ? since 20.10
  FirewallBackend *system.FirewallInfo ? since 28.2
  CDISpecDirs []string since 28.2
  DiscoveredDevices []system.DeviceInfo ? since 28.2
  NRI *system.NRIInfo ? since 29
  Containerd *system.ContainerdInfo ? since 28.2
  Warnings []string since 19.03
system.PluginsInfo was types.PluginsInfo until 20.10
  Volume []string
  Network []string
  Authorization []string
  Log []string since 19.03
registry.ServiceConfig
  AllowNondistributableArtifactsCIDRs []string since 19.03 until 20.10
  AllowNondistributableArtifactsHostnames []string since 19.03 until 20.10
  InsecureRegistryCIDRs []string until 20.10
  InsecureRegistryCIDRs []string since 29
  IndexConfigs map[string]*registry.IndexInfo
  InsecureRegistryCIDRs []string since 28.2 until 28.2
  Mirrors []string
registry.IndexInfo
  Name string until 20.10
  Name string since 29
  Mirrors []string
  Secure bool until 20.10
  Secure bool since 29
  Name string since 28.2 until 28.2
  Official bool
  Secure bool since 28.2 until 28.2
system.RuntimeWithStatus was types.Runtime until 20.10
  Path string @path until 20.10
  Args []string ? @runtimeArgs until 20.10
  Shim *types.ShimConfig @- since 20.10 until 20.10
  + system.Runtime since 28.2
  Status map[string]string ? @status since 28.2
types.ShimConfig
  Binary string
  Opts interface {}
system.Runtime
  Path string ? @path
  Args []string ? @runtimeArgs
  Type string ? @runtimeType
  Options map[string]interface {} ? @options
system.Commit was types.Commit until 20.10
  ID string
  Expected string until 20.10
  Expected string ? since 28.2 until 28.2
system.NetworkAddressPool was types.NetworkAddressPool until 20.10
  Base string
  Size int
system.FirewallInfo
  Driver string
  Info [][2]string ?
system.NRIInfo
  Info [][2]string ?
system.DeviceInfo
  Source string
  ID string
system.ContainerdInfo
  Address string ?
  Namespaces system.ContainerdNamespaces
system.ContainerdNamespaces
  Containers string
  Plugins string
system.clientInfo
  Debug bool
  Context string since 20.10 until 20.10
  + system.clientVersion since 28.2
  Plugins []manager.Plugin
  Warnings []string
manager.Plugin
  SchemaVersion string ?
  Vendor string ?
  Version string ?
  ShortDescription string ?
  Name string
  Path string
types.VersionResponse
  Client *types.Version
  Server *types.Version
system.versionInfo
  Client system.clientVersion
  Server *types.Version
system.platformInfo
  Name string ?
system.clientVersion
  Platform types.Platform ? until 20.10
  Version string until 20.10
  APIVersion string @ApiVersion until 20.10
  Platform *system.platformInfo ? since 28.2
  Version string ? since 28.2
  APIVersion string ? @ApiVersion since 28.2
  DefaultAPIVersion string ?
  GitCommit string until 20.10
  GoVersion string until 20.10
  Os string until 20.10
  Arch string until 20.10
  GitCommit string ? since 28.2
  GoVersion string ? since 28.2
  Os string ? since 28.2
  Arch string ? since 28.2
  BuildTime string ?
  Experimental bool until 19.03
  Context string since 20.10
  Experimental bool ? since 20.10 until 20.10
types.Version
  Platform types.Platform ? since 19.03
  Components []types.ComponentVersion ? since 19.03 until 28.2
  Version string
  APIVersion string @ApiVersion
  MinAPIVersion string ? since 19.03
  GitCommit string until 28.2
  GoVersion string until 28.2
  Os string
  Arch string
  Components []types.ComponentVersion ? since 29
  GitCommit string ? since 29
  GoVersion string ? since 29
  KernelVersion string ?
  Experimental bool ?
  BuildTime string ?
types.Platform
  Name string
types.ComponentVersion
  Name string
  Version string
  Details map[string]string ?
context.contextWithTLSListing
  + store.Metadata
  TLSMaterial map[string]store.EndpointFiles
  Storage context.StorageInfo
store.Metadata
  Name string ?
  Metadata command.DockerContext
  Endpoints map[string]docker.EndpointMeta ?
command.DockerContext
  Description string ?
  StackOrchestrator command.Orchestrator until 20.10
  AdditionalFields map[string]interface {} ?
docker.EndpointMeta
  Host string ?
  SkipTLSVerify bool
= store.EndpointFiles []string
context.StorageInfo
  MetadataPath string
  TLSPath string
`;
