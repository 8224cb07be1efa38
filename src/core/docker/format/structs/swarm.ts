/** Source: moby api/types/swarm; for 1.12 docker/engine-api. The grammar is in ../types.ts. */
export const SWARM_TYPES = `
swarm.Version
  Index uint64 ?
swarm.Meta
  Version swarm.Version ?
  CreatedAt time.Time ?
  UpdatedAt time.Time ?
swarm.Annotations
  Name string ?
  Labels map[string]string ? until 1.12.3
  Labels map[string]string since 19.03
swarm.Driver
  Name string ?
  Options map[string]string ?
swarm.TLSInfo
  TrustRoot string ?
  CertIssuerSubject []uint8 ?
  CertIssuerPublicKey []uint8 ?
= swarm.NodeRole string
= swarm.NodeAvailability string
= swarm.NodeMembership string
= swarm.MountType string
= swarm.MountPropagation string
= swarm.NodeState string
= swarm.Reachability string
= swarm.TaskState string
= swarm.UpdateState string
= swarm.LocalNodeState string
= swarm.ResolutionMode string
= swarm.PortConfigProtocol string
= swarm.PortConfigPublishMode string
= swarm.RestartPolicyCondition string
= swarm.RuntimeType string
swarm.Node
  ID string
  + swarm.Meta
  Spec swarm.NodeSpec ?
  Description swarm.NodeDescription ?
  Status swarm.NodeStatus ?
  ManagerStatus *swarm.ManagerStatus ?
swarm.NodeSpec
  + swarm.Annotations
  Role swarm.NodeRole ?
  Membership swarm.NodeMembership ? until 1.12.0-rc1
  Availability swarm.NodeAvailability ?
swarm.NodeDescription
  Hostname string ?
  Platform swarm.Platform ?
  Resources swarm.Resources ?
  Engine swarm.EngineDescription ?
  TLSInfo swarm.TLSInfo ? since 19.03
  CSIInfo []swarm.NodeCSIInfo ? since 28.2
swarm.NodeCSIInfo
  PluginName string ?
  NodeID string ?
  MaxVolumesPerNode int64 ?
  AccessibleTopology *volume.Topology ?
swarm.Platform
  Architecture string ?
  OS string ?
swarm.Resources
  NanoCPUs int64 ?
  MemoryBytes int64 ?
  GenericResources []swarm.GenericResource ? since 19.03
swarm.GenericResource
  NamedResourceSpec *swarm.NamedGenericResource ?
  DiscreteResourceSpec *swarm.DiscreteGenericResource ?
swarm.NamedGenericResource
  Kind string ?
  Value string ?
swarm.DiscreteGenericResource
  Kind string ?
  Value int64 ?
swarm.EngineDescription
  EngineVersion string ?
  Labels map[string]string ?
  Plugins []swarm.PluginDescription ?
swarm.PluginDescription
  Type string ?
  Name string ?
swarm.NodeStatus
  State swarm.NodeState ?
  Message string ?
  Addr string ? since 19.03
swarm.ManagerStatus
  Leader bool ?
  Reachability swarm.Reachability ?
  Addr string ?
swarm.Service
  ID string
  + swarm.Meta
  Spec swarm.ServiceSpec ?
  PreviousSpec *swarm.ServiceSpec ? since 19.03
  Endpoint swarm.Endpoint ?
  UpdateStatus swarm.UpdateStatus ? since 1.12.3 until 1.12.3
  UpdateStatus *swarm.UpdateStatus ? since 19.03
  ServiceStatus *swarm.ServiceStatus ? since 20.10
  JobStatus *swarm.JobStatus ? since 20.10
swarm.ServiceSpec
  + swarm.Annotations
  TaskTemplate swarm.TaskSpec ?
  Mode swarm.ServiceMode ?
  UpdateConfig *swarm.UpdateConfig ?
  RollbackConfig *swarm.UpdateConfig ? since 19.03
  Networks []swarm.NetworkAttachmentConfig ? until 28.2
  EndpointSpec *swarm.EndpointSpec ?
swarm.ServiceMode
  Replicated *swarm.ReplicatedService ?
  Global *swarm.GlobalService ?
  ReplicatedJob *swarm.ReplicatedJob ? since 20.10
  GlobalJob *swarm.GlobalJob ? since 20.10
swarm.ReplicatedService
  Replicas *uint64 ?
swarm.GlobalService
swarm.ReplicatedJob
  MaxConcurrent *uint64 ?
  TotalCompletions *uint64 ?
swarm.GlobalJob
swarm.UpdateConfig
  Parallelism uint64 ? until 1.12.3
  Parallelism uint64 since 19.03
  Delay time.Duration ?
  FailureAction string ? since 1.12.3
  Monitor time.Duration ? since 19.03
  MaxFailureRatio float64 since 19.03
  Order string since 19.03
swarm.TaskSpec
  ContainerSpec swarm.ContainerSpec ? until 1.12.3
  ContainerSpec *swarm.ContainerSpec ? since 19.03
  PluginSpec *runtime.PluginSpec ? since 19.03
  NetworkAttachmentSpec *swarm.NetworkAttachmentSpec ? since 19.03
  Resources *swarm.ResourceRequirements ?
  RestartPolicy *swarm.RestartPolicy ?
  Placement *swarm.Placement ?
  Networks []swarm.NetworkAttachmentConfig ? since 19.03
  LogDriver *swarm.Driver ? since 1.12.3
  ForceUpdate uint64 since 19.03
  Runtime swarm.RuntimeType ? since 19.03
runtime.PluginSpec
  Name string ? @name
  Remote string ? @remote
  Disabled bool ? @disabled
  Env []string ? @env
swarm.NetworkAttachmentSpec
  ContainerID string
swarm.ContainerSpec
  Image string ?
  Labels map[string]string ?
  Command []string ?
  Args []string ?
  Hostname string ? since 19.03
  Env []string ?
  Dir string ?
  User string ?
  Mounts []swarm.Mount ? until 1.12.3
  Groups []string ? since 19.03
  Privileges *swarm.Privileges ? since 19.03
  Init *bool ? since 19.03
  StopSignal string ? since 19.03
  TTY bool ? since 19.03
  OpenStdin bool ? since 19.03
  ReadOnly bool ? since 19.03
  Mounts []mount.Mount ? since 19.03
  StopGracePeriod *time.Duration ?
  Healthcheck *container.HealthConfig ? since 19.03
  Hosts []string ? since 19.03
  DNSConfig *swarm.DNSConfig ? since 19.03
  Secrets []*swarm.SecretReference ? since 19.03
  Configs []*swarm.ConfigReference ? since 19.03
  Isolation container.Isolation ? since 19.03
  Sysctls map[string]string ? since 19.03
  CapabilityAdd []string ? since 20.10
  CapabilityDrop []string ? since 20.10
  Ulimits []*container.Ulimit ? since 20.10
  OomScoreAdj int64 ? since 28.2
swarm.Mount
  Type swarm.MountType ?
  Source string ?
  Target string ?
  Writable bool ? until 1.12.0-rc1
  ReadOnly bool ? since 1.12.3
  BindOptions *swarm.BindOptions ?
  VolumeOptions *swarm.VolumeOptions ?
swarm.BindOptions
  Propagation swarm.MountPropagation ?
swarm.VolumeOptions
  Populate bool ? until 1.12.0-rc1
  NoCopy bool ? since 1.12.3
  Labels map[string]string ?
  DriverConfig *swarm.Driver ?
swarm.Privileges
  CredentialSpec *swarm.CredentialSpec
  SELinuxContext *swarm.SELinuxContext
  Seccomp *swarm.SeccompOpts ? since 28.2
  AppArmor *swarm.AppArmorOpts ? since 28.2
  NoNewPrivileges bool since 28.2
swarm.CredentialSpec
  Config string
  File string
  Registry string
swarm.SELinuxContext
  Disable bool
  User string
  Role string
  Type string
  Level string
swarm.SeccompOpts
  Mode string ?
  Profile []uint8 ?
swarm.AppArmorOpts
  Mode string ?
swarm.DNSConfig
  Nameservers []string ?
  Search []string ?
  Options []string ?
swarm.SecretReference
  File *swarm.FileTarget
  SecretID string
  SecretName string
swarm.ConfigReference
  File *swarm.FileTarget ?
  Runtime *swarm.ConfigReferenceRuntimeTarget ?
  ConfigID string
  ConfigName string
swarm.ConfigReferenceRuntimeTarget
swarm.FileTarget
  Name string
  UID string
  GID string
  Mode fs.FileMode
= fs.FileMode uint32
swarm.ResourceRequirements
  Limits *swarm.Resources ? until 19.03
  Limits *swarm.Limit ? since 20.10
  Reservations *swarm.Resources ?
  SwapBytes *int64 ? since 29
  MemorySwappiness *int64 ? since 29
swarm.Limit
  NanoCPUs int64 ?
  MemoryBytes int64 ?
  Pids int64 ?
swarm.RestartPolicy
  Condition swarm.RestartPolicyCondition ?
  Delay *time.Duration ?
  MaxAttempts *uint64 ?
  Window *time.Duration ?
swarm.Placement
  Constraints []string ?
  Preferences []swarm.PlacementPreference ? since 19.03
  MaxReplicas uint64 ? since 19.03
  Platforms []swarm.Platform ? since 19.03
swarm.PlacementPreference
  Spread *swarm.SpreadOver
swarm.SpreadOver
  SpreadDescriptor string
swarm.NetworkAttachmentConfig
  Target string ?
  Aliases []string ?
  DriverOpts map[string]string ? since 19.03
swarm.EndpointSpec
  Mode swarm.ResolutionMode ?
  Ports []swarm.PortConfig ?
swarm.PortConfig
  Name string ?
  Protocol swarm.PortConfigProtocol ?
  TargetPort uint32 ?
  PublishedPort uint32 ?
  PublishMode swarm.PortConfigPublishMode ? since 19.03
swarm.Endpoint
  Spec swarm.EndpointSpec ?
  Ports []swarm.PortConfig ?
  VirtualIPs []swarm.EndpointVirtualIP ?
swarm.EndpointVirtualIP
  NetworkID string ?
  Addr string ? until 28.2
  Addr netip.Prefix ? since 29
swarm.UpdateStatus
  State swarm.UpdateState ?
  StartedAt time.Time ? until 1.12.3
  CompletedAt time.Time ? until 1.12.3
  StartedAt *time.Time ? since 19.03
  CompletedAt *time.Time ? since 19.03
  Message string ?
swarm.ServiceStatus
  RunningTasks uint64
  DesiredTasks uint64
  CompletedTasks uint64
swarm.JobStatus
  JobIteration swarm.Version
  LastExecution time.Time ?
swarm.Task
  ID string
  + swarm.Meta
  + swarm.Annotations since 19.03
  Spec swarm.TaskSpec ?
  ServiceID string ?
  Slot int ?
  NodeID string ?
  Status swarm.TaskStatus ?
  DesiredState swarm.TaskState ?
  NetworksAttachments []swarm.NetworkAttachment ?
  GenericResources []swarm.GenericResource ? since 19.03
  JobIteration *swarm.Version ? since 20.10
  Volumes []swarm.VolumeAttachment since 28.2
swarm.TaskStatus
  Timestamp time.Time ?
  State swarm.TaskState ?
  Message string ?
  Err string ?
  ContainerStatus swarm.ContainerStatus ? until 1.12.3
  ContainerStatus *swarm.ContainerStatus ? since 19.03
  PortStatus swarm.PortStatus ? since 19.03
swarm.ContainerStatus
  ContainerID string ? until 1.12.3
  PID int ? until 1.12.3
  ExitCode int ? until 1.12.3
  ContainerID string since 19.03
  PID int since 19.03
  ExitCode int since 19.03
swarm.PortStatus
  Ports []swarm.PortConfig ?
swarm.NetworkAttachment
  Network swarm.Network ?
  Addresses []string ?
swarm.Network
  ID string
  + swarm.Meta
  Spec swarm.NetworkSpec ?
  DriverState swarm.Driver ?
  IPAMOptions *swarm.IPAMOptions ?
swarm.NetworkSpec
  + swarm.Annotations
  DriverConfiguration *swarm.Driver ?
  IPv6Enabled bool ?
  Internal bool ?
  Attachable bool ? since 19.03
  Ingress bool ? since 19.03
  IPAMOptions *swarm.IPAMOptions ?
  ConfigFrom *network.ConfigReference ? since 19.03
  Scope string ? since 19.03
swarm.IPAMOptions
  Driver swarm.Driver ?
  Configs []swarm.IPAMConfig ?
swarm.IPAMConfig
  Subnet string ?
  Range string ?
  Gateway string ?
swarm.VolumeAttachment
  ID string ?
  Source string ?
  Target string ?
swarm.Secret
  ID string
  + swarm.Meta
  Spec swarm.SecretSpec
swarm.SecretSpec
  + swarm.Annotations
  Data []uint8 ?
  Driver *swarm.Driver ?
  Templating *swarm.Driver ?
swarm.Config
  ID string
  + swarm.Meta
  Spec swarm.ConfigSpec
swarm.ConfigSpec
  + swarm.Annotations
  Data []uint8 ?
  Templating *swarm.Driver ?
swarm.Info
  NodeID string
  NodeAddr string since 1.12.3
  LocalNodeState swarm.LocalNodeState
  ControlAvailable bool
  Error string
  RemoteManagers []swarm.Peer
  Nodes int until 1.12.3
  Managers int until 1.12.3
  CACertHash string until 1.12.0-rc1
  Cluster swarm.ClusterInfo since 1.12.3 until 1.12.3
  Nodes int ? since 19.03
  Managers int ? since 19.03
  Cluster *swarm.ClusterInfo ? since 19.03
  Warnings []string ? since 19.03
swarm.Peer
  NodeID string
  Addr string
swarm.ClusterInfo
  ID string
  + swarm.Meta
  Spec swarm.Spec
  TLSInfo swarm.TLSInfo since 19.03
  RootRotationInProgress bool since 19.03
  DefaultAddrPool []string since 19.03
  SubnetSize uint32 since 19.03
  DataPathPort uint32 since 19.03
swarm.Spec
  + swarm.Annotations
  AcceptancePolicy swarm.AcceptancePolicy ? until 1.12.0-rc1
  Orchestration swarm.OrchestrationConfig ?
  Raft swarm.RaftConfig ?
  Dispatcher swarm.DispatcherConfig ?
  CAConfig swarm.CAConfig ?
  TaskDefaults swarm.TaskDefaults ? since 1.12.3
  EncryptionConfig swarm.EncryptionConfig ? since 19.03
swarm.AcceptancePolicy
  Policies []swarm.Policy ?
swarm.Policy
  Role swarm.NodeRole
  Autoaccept bool
  Secret string ?
swarm.OrchestrationConfig
  TaskHistoryRetentionLimit int64 ? until 1.12.3
  TaskHistoryRetentionLimit *int64 ? since 19.03
swarm.RaftConfig
  SnapshotInterval uint64 ?
  KeepOldSnapshots uint64 ? until 1.12.3
  KeepOldSnapshots *uint64 ? since 19.03
  LogEntriesForSlowFollowers uint64 ?
  HeartbeatTick uint32 ? until 1.12.3
  ElectionTick uint32 ? until 1.12.3
  ElectionTick int since 19.03
  HeartbeatTick int since 19.03
swarm.DispatcherConfig
  HeartbeatPeriod uint64 ? until 1.12.3
  HeartbeatPeriod time.Duration ? since 19.03
swarm.CAConfig
  NodeCertExpiry time.Duration ?
  ExternalCAs []*swarm.ExternalCA ? since 1.12.3
  SigningCACert string ? since 19.03
  SigningCAKey string ? since 19.03
  ForceRotate uint64 ? since 19.03
swarm.ExternalCA
  Protocol string
  URL string
  Options map[string]string ?
  CACert string since 19.03
swarm.TaskDefaults
  LogDriver *swarm.Driver ?
swarm.EncryptionConfig
  AutoLockManagers bool
`;
