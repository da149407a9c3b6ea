namespace ClusterPanel.Web.Api.Contracts;

/// <summary>What a node's host uses at the moment.</summary>
/// <param name="Cpus">Number of processors.</param>
/// <param name="CpuPercent">Their usage during one second.</param>
/// <param name="Load">The load average of the last minute.</param>
/// <param name="MemoryBytes">Size of the memory.</param>
/// <param name="MemoryAvailableBytes">Memory that programs can still get.</param>
/// <param name="UptimeSeconds">Time since the host booted.</param>
/// <param name="Disks">The file systems that Kubernetes writes to.</param>
/// <param name="Units">The state of each systemd unit that the node needs, such as <c>active</c>.</param>
internal sealed record UsageAnswer(
    int Cpus,
    int CpuPercent,
    double Load,
    long MemoryBytes,
    long MemoryAvailableBytes,
    long UptimeSeconds,
    IReadOnlyList<DiskUsage> Disks,
    IReadOnlyDictionary<string, string> Units
);

/// <summary>A file system of a node.</summary>
/// <param name="Mount">Where it is mounted.</param>
/// <param name="UsedBytes">Space in use.</param>
/// <param name="AvailableBytes">Free space, without the part that is reserved for root.</param>
/// <param name="InodesPercent">Inodes in use, or null if their number has no limit.</param>
internal sealed record DiskUsage(string Mount, long UsedBytes, long AvailableBytes, int? InodesPercent);

/// <summary>A condition of a Node.</summary>
/// <param name="Type">Its name, such as <c>Ready</c> or <c>DiskPressure</c>.</param>
/// <param name="Status"><c>True</c>, <c>False</c> or <c>Unknown</c>.</param>
/// <param name="Reason">Why, in one word.</param>
/// <param name="Message">Why, in detail.</param>
/// <param name="Since">When the status last changed.</param>
internal sealed record ConditionAnswer(string Type, string Status, string Reason, string Message, DateTimeOffset? Since);

/// <summary>A Kubernetes event of the type Warning.</summary>
/// <param name="LastSeen">When it last happened.</param>
/// <param name="Count">How often it happened.</param>
/// <param name="Kind">Kind of the object that it is about.</param>
/// <param name="Namespace">Namespace of the object, or empty.</param>
/// <param name="Name">Name of the object.</param>
/// <param name="Reason">What happened, in one word.</param>
/// <param name="Message">What happened, in detail.</param>
internal sealed record EventAnswer(
    DateTimeOffset? LastSeen,
    int Count,
    string Kind,
    string Namespace,
    string Name,
    string Reason,
    string Message
);

/// <summary>A pod, as the cluster's API reports it.</summary>
/// <param name="Namespace">Its namespace.</param>
/// <param name="Name">Its name.</param>
/// <param name="Node">Name of its node, or empty if it has none yet.</param>
/// <param name="CreatedAt">When it was created.</param>
/// <param name="Status">Its state in one word, such as <c>Running</c> or <c>CrashLoopBackOff</c>.</param>
/// <param name="Message">Why it does not run, or empty.</param>
/// <param name="Restarts">Restarts of all its containers.</param>
/// <param name="Failing">True if it is neither ready nor complete, or if a container crashed in the last ten minutes.</param>
/// <param name="Container">The container that fails, or else the first one. Null before kubelet has reported any.</param>
internal sealed record PodAnswer(
    string Namespace,
    string Name,
    string Node,
    DateTimeOffset? CreatedAt,
    string Status,
    string Message,
    int Restarts,
    bool Failing,
    ContainerState? Container
);

/// <summary>A container of a pod.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Running">True while it runs.</param>
/// <param name="ExitCode">How it ended. Null if it never did, or has been running for ten minutes since.</param>
/// <param name="ExitReason">Why it ended, such as <c>OOMKilled</c>, or empty.</param>
internal sealed record ContainerState(string Name, bool Running, int? ExitCode, string ExitReason);

/// <summary>The end of a log.</summary>
/// <param name="Lines">The lines, oldest first, without secrets.</param>
internal sealed record LastLinesAnswer(IReadOnlyList<string> Lines);

/// <summary>A PersistentVolume whose data is on one node.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Claim">The claim that is bound to it, as NAMESPACE/NAME. Null if it is available or released.</param>
/// <param name="Node">The name of that node.</param>
/// <param name="LacksNode">True if the cluster no longer has that Node.</param>
/// <param name="Path">Its folder on the host. Null if only its driver knows it.</param>
/// <param name="UsedBytes">The space that its files take. Null if the host has not told it in time.</param>
internal sealed record VolumeAnswer(string Name, string? Claim, string Node, bool LacksNode, string? Path, long? UsedBytes);
