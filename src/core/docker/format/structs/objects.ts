/** Source: moby api/types/{network,image,volume,events}, OCI image-spec. The grammar is in ../types.ts. */
export const OBJECT_TYPES = `
network.Address
  Addr string
  PrefixLen int
network.EndpointSettings
  IPAMConfig *network.EndpointIPAMConfig
  Links []string
  Aliases []string
  MacAddress string since 28.2 until 28.2
  DriverOpts map[string]string since 28.2
  GwPriority int since 28.2
  NetworkID string
  EndpointID string
  Gateway string until 28.2
  Gateway netip.Addr since 29
  IPAddress string until 28.2
  IPAddress netip.Addr since 29
  MacAddress string since 29
  IPPrefixLen int
  IPv6Gateway string until 28.2
  IPv6Gateway netip.Addr since 29
  GlobalIPv6Address string until 28.2
  GlobalIPv6Address netip.Addr since 29
  GlobalIPv6PrefixLen int
  MacAddress string until 20.10
  DriverOpts map[string]string since 19.03 until 20.10
  DNSNames []string since 28.2
network.EndpointIPAMConfig
  IPv4Address string ? until 28.2
  IPv4Address netip.Addr ? since 29
  IPv6Address string ? until 28.2
  IPv6Address netip.Addr ? since 29
  LinkLocalIPs []string ?
network.Inspect was types.NetworkResource until 20.10
  Name string
  ID string @Id
  Created time.Time since 19.03
  Scope string
  Driver string
  EnableIPv4 bool since 28.2
  EnableIPv6 bool
  IPAM network.IPAM
  Internal bool
  Attachable bool since 19.03
  Ingress bool since 19.03
  ConfigFrom network.ConfigReference since 19.03
  ConfigOnly bool since 19.03
  Containers map[string]network.EndpointResource until 28.2
  Options map[string]string
  Labels map[string]string
  Peers []network.PeerInfo ? since 19.03
  Containers map[string]network.EndpointResource since 29
  Services map[string]network.ServiceInfo ? since 19.03
  Status *network.Status ? since 29
network.Status
  IPAM network.IPAMStatus
network.IPAMStatus
  Subnets map[string]network.SubnetStatus ?
network.SubnetStatus
  IPsInUse uint64
  DynamicIPsAvailable uint64
network.IPAM
  Driver string
  Options map[string]string
  Config []network.IPAMConfig
network.IPAMConfig
  Subnet string ? until 28.2
  Subnet netip.Prefix ? since 29
  IPRange string ? until 28.2
  IPRange netip.Prefix ? since 29
  Gateway string ? until 28.2
  Gateway netip.Addr ? since 29
  AuxAddress map[string]string ? @AuxiliaryAddresses
network.ConfigReference
  Network string
network.EndpointResource was types.EndpointResource until 20.10
  Name string
  EndpointID string
  MacAddress string
  IPv4Address string until 28.2
  IPv4Address netip.Prefix since 29
  IPv6Address string until 28.2
  IPv6Address netip.Prefix since 29
network.PeerInfo
  Name string
  IP string
network.ServiceInfo
  VIP string
  Ports []string
  LocalLBIndex int
  Tasks []network.Task
network.Task
  Name string
  EndpointID string
  EndpointIP string
  Info map[string]string
volume.Volume was types.Volume until 20.10
  Name string until 1.12.3
  ClusterVolume *volume.ClusterVolume ? since 28.2
  CreatedAt string ? since 19.03
  Driver string
  Mountpoint string until 1.12.3
  Status map[string]interface {} ? until 1.12.3
  Labels map[string]string
  Mountpoint string since 19.03
  Name string since 19.03
  Options map[string]string since 19.03
  Scope string
  Status map[string]interface {} ? since 19.03
  UsageData *volume.UsageData ? since 19.03
volume.UsageData was types.VolumeUsageData until 20.10
  RefCount int64
  Size int64
volume.Topology
  Segments map[string]string ?
volume.ClusterVolume
  ID string
  + swarm.Meta
  Spec volume.ClusterVolumeSpec
  PublishStatus []*volume.PublishStatus ?
  Info *volume.Info ?
volume.ClusterVolumeSpec
  Group string ?
  AccessMode *volume.AccessMode ?
  AccessibilityRequirements *volume.TopologyRequirement ?
  CapacityRange *volume.CapacityRange ?
  Secrets []volume.Secret ?
  Availability volume.Availability ?
= volume.Availability string
= volume.Scope string
= volume.SharingMode string
= volume.PublishState string
volume.AccessMode
  Scope volume.Scope ?
  Sharing volume.SharingMode ?
  MountVolume *volume.TypeMount ?
  BlockVolume *volume.TypeBlock ?
volume.TypeMount
  FsType string ?
  MountFlags []string ?
volume.TypeBlock
volume.TopologyRequirement
  Requisite []volume.Topology ?
  Preferred []volume.Topology ?
volume.CapacityRange
  RequiredBytes int64
  LimitBytes int64
volume.Secret
  Key string
  Secret string
volume.PublishStatus
  NodeID string ?
  State volume.PublishState ?
  PublishContext map[string]string ?
volume.Info
  CapacityBytes int64 ?
  VolumeContext map[string]string ?
  VolumeID string ?
  AccessibleTopology []volume.Topology ?
image.InspectResponse was types.ImageInspect until 20.10
  ID string @Id
  RepoTags []string
  RepoDigests []string
  Parent string until 28.2
  Comment string until 28.2
  Comment string ? since 29
  Created string until 20.10
  Container string until 20.10
  ContainerConfig *container.Config until 20.10
  Created string ? since 28.2
  Container string ? since 28.2 until 28.2
  ContainerConfig *container.Config ? since 28.2 until 28.2
  DockerVersion string until 28.2
  Author string until 28.2
  Author string ? since 29
  Config *container.Config until 20.10
  Config *v1.DockerOCIImageConfig since 28.2
  Architecture string
  Variant string ? since 20.10
  Os string
  OsVersion string ? since 19.03
  Size int64
  VirtualSize int64 until 20.10
  VirtualSize int64 ? since 28.2 until 28.2
  GraphDriver storage.DriverData until 28.2
  GraphDriver *storage.DriverData ? since 29
  RootFS image.RootFS
  Metadata image.Metadata since 19.03
  Descriptor *v1.Descriptor ? since 28.2
  Manifests []image.ManifestSummary ? since 28.2
image.RootFS was types.RootFS until 20.10
  Type string until 20.10
  Type string ? since 28.2
  Layers []string ?
  BaseLayer string ? until 20.10
image.Metadata was types.ImageMetadata until 20.10
  LastTagTime time.Time ?
v1.DockerOCIImageConfig
  + v1.ImageConfig
  + v1.DockerOCIImageConfigExt
v1.ImageConfig
  User string ?
  ExposedPorts map[string]struct {} ?
  Env []string ?
  Entrypoint []string ?
  Cmd []string ?
  Volumes map[string]struct {} ?
  WorkingDir string ?
  Labels map[string]string ?
  StopSignal string ?
  ArgsEscaped bool ? since 28.2
v1.DockerOCIImageConfigExt
  Healthcheck *container.HealthConfig ?
  OnBuild []string ?
  Shell []string ?
v1.Descriptor
  MediaType string ? @mediaType until 20.10
  MediaType string @mediaType since 28.2
  Digest digest.Digest @digest
  Size int64 @size
  URLs []string ? @urls
  Annotations map[string]string ? @annotations
  Data []uint8 ? @data since 28.2
  Platform *v1.Platform ? @platform
  ArtifactType string ? @artifactType since 28.2
= digest.Digest string
v1.Platform
  Architecture string @architecture
  OS string @os
  OSVersion string ? @os.version
  OSFeatures []string ? @os.features
  Variant string ? @variant
image.ManifestSummary
  ID string
  Descriptor v1.Descriptor
  Available bool
= events.Action string
= events.Type string
events.Message
  Status string ? @status until 28.2
  ID string ? @id until 28.2
  From string ? @from until 28.2
  Type events.Type
  Action events.Action
  Actor events.Actor
  Scope string ? @scope since 19.03
  Time int64 ? @time
  TimeNano int64 ? @timeNano
events.Actor
  ID string
  Attributes map[string]string
`;
