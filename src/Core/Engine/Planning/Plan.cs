using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Engine;

/// <summary>
/// The ordered stages of a deployment. The panel computes the plan before anything runs, shows it to the user and stores it. The
/// <see cref="DeploymentRunner"/> of a panel process then runs it. Steps can only run commands of the stored plan.
/// </summary>
/// <param name="Title">The title for users.</param>
/// <param name="Stages">The stages, in order.</param>
/// <param name="Spec">The state of the cluster after the plan. The steps are computed from it.</param>
public sealed record Plan(Message Title, IReadOnlyList<Stage> Stages, ClusterSpec Spec)
{
    /// <summary>
    /// The format of new plans. Raise it when a step needs a command or argument that stored plans lack, and convert those in the folder
    /// <c>Compatibility</c>.
    /// </summary>
    public const int CurrentFormat = 4;

    /// <summary>Key of the stage in which a change of settings gives firewalls other rules.</summary>
    internal const string FirewallForSettings = "firewall-for-settings";

    [JsonConstructor]
    private Plan(Message title, IReadOnlyList<Stage> stages, ClusterSpec spec, int format)
        : this(title, stages, spec) => Format = format;

    /// <summary>The <see cref="CurrentFormat"/> of the panel that computed the plan. 0 if it had none.</summary>
    public int Format { get; init; } = CurrentFormat;

    /// <summary>
    /// A warning for the user who starts the plan, or null. It counts for the hash, so that nobody starts a plan without having seen it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Message? Warning { get; init; }

    /// <summary>How the cluster's settings change, with <c>+</c> and <c>-</c> before lines that differ. Null if they stay.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Difference { get; init; }

    /// <summary>What a change of settings restarts, in order. Null if it restarts nothing, and for other plans.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Message>? Restarts { get; init; }

    /// <summary>Warnings of the preflight checks that the user has accepted, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Message>? AcceptedWarnings { get; init; }

    /// <summary>Names of the risks that the user has accepted, or null. Steps act on them, so they count for the hash.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Accepted { get; init; }

    /// <summary>What the deployment waits for before it starts, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DeploymentStart? Start { get; init; }

    /// <summary>True if its start has needed the user's password. Whoever resumes it needs one too.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NeedsPassword { get; init; }

    /// <summary>The states that the cluster reaches before <see cref="Spec"/>, in order. Null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Milestone>? Milestones { get; init; }

    /// <summary>The hash that was approved, if an earlier version computed it in another way. The audit log has it.</summary>
    internal string? EarlierHash { get; init; }

    /// <summary>This plan with the warnings that the user has accepted.</summary>
    public Plan Accepting(IReadOnlyList<Message> warnings) => this with { AcceptedWarnings = warnings.Count > 0 ? warnings : null };

    /// <summary>
    /// SHA-256 of the plan in lowercase hexadecimal, without what only its start adds, such as <see cref="Start"/>. It covers the keys and
    /// arguments of messages, and not their wording.
    /// </summary>
    public string Hash() =>
        EarlierHash
        ?? Convert.ToHexStringLower(
            SHA256.HashData(
                JsonSerializer.SerializeToUtf8Bytes(this with { AcceptedWarnings = null, Start = null, NeedsPassword = false }, HashOptions)
            )
        );

    /// <summary>The secrets that are stored together with the plan, unless the cluster already has their IDs.</summary>
    public IEnumerable<ClusterSecret> NewSecrets() => Parts().SelectMany(p => p.Spec.NewSecrets());

    /// <summary>Every host of the plan once, in the order of its first appearance.</summary>
    public IEnumerable<ClusterMember> Members() => Stages.SelectMany(s => s.Hosts).Select(h => h.Member).DistinctBy(m => m.HostId);

    /// <summary>The stages that lead to each state of the cluster, in order. The last state is <see cref="Spec"/>.</summary>
    public IEnumerable<(ClusterSpec Spec, IReadOnlyList<Stage> Stages)> Parts()
    {
        var start = 0;
        foreach (var milestone in Milestones ?? [])
        {
            yield return (milestone.Spec, [.. Stages.Take(milestone.Stages).Skip(start)]);
            start = milestone.Stages;
        }

        yield return (Spec, [.. Stages.Skip(start)]);
    }

    /// <summary>
    /// ID of the package that the panel sends to hosts next, or null. It must exist until that part of the plan has succeeded.
    /// </summary>
    /// <param name="reached">How many milestones the cluster has reached.</param>
    public Guid? NeededPackageId(int reached = 0) =>
        Parts().Skip(reached).Where(p => SendsPackage(p.Stages)).Select(p => (Guid?)p.Spec.PackageId).FirstOrDefault();

    /// <summary>How many milestones a cluster with this spec has reached. Each has its own package.</summary>
    public int CountReached(ClusterSpec current) =>
        Milestones?.Index().Where(m => m.Item.Spec.PackageId == current.PackageId).Select(m => m.Index + 1).LastOrDefault() ?? 0;

    /// <summary>True if the panel still sends this package to hosts.</summary>
    /// <param name="packageId">ID of the package.</param>
    /// <param name="current">The cluster's current spec.</param>
    public bool Needs(Guid packageId, ClusterSpec current) =>
        Parts().Skip(CountReached(current)).Any(p => p.Spec.PackageId == packageId && SendsPackage(p.Stages));

    /// <summary>True if the panel sends a package to hosts in these stages.</summary>
    internal static bool SendsPackage(IEnumerable<Stage> stages) =>
        stages
            // The owner's images need no package, and a cluster that was taken over has none.
            .Where(s => s.Step != "load-images")
            .SelectMany(s => s.Hosts)
            .SelectMany(h => h.Commands)
            .Any(c => c.Kind == CommandKind.Upload);

    /// <summary>The stages after which their hosts are nodes of the cluster.</summary>
    public IEnumerable<Stage> Joins() => Stages.Where(s => s.Effect == StageEffect.MakesNode);

    /// <summary>The hosts that the plan adds to the cluster.</summary>
    public IEnumerable<ClusterMember> Joining() => Joins().SelectMany(s => s.Hosts).Select(h => h.Member);

    /// <summary>The masters that leave only after another one has joined.</summary>
    public IEnumerable<ClusterMember> LeavingAfterJoin() =>
        Stages
            .SkipWhile(s => s.Effect != StageEffect.MakesNode)
            .Where(s => s.Effect == StageEffect.RemovesEtcdMember)
            .SelectMany(s => s.Hosts)
            .Select(h => h.Member);

    /// <summary>True for a host that is not a member of the cluster after the plan.</summary>
    public bool IsLeaving(ClusterMember member) => Spec.Members.All(m => m.HostId != member.HostId);

    /// <summary>
    /// True if the deployment can continue without the host. This applies to workers, and to leaving masters whose etcd member was removed.
    /// </summary>
    /// <param name="succeeded">Returns whether a stage has succeeded on the host.</param>
    public bool MayBeSkipped(ClusterMember member, Func<Stage, bool> succeeded) =>
        (member.Role == NodeRole.Worker && Stages.All(s => s.Effect != StageEffect.Converts))
        || (IsLeaving(member) && Stages.Where(s => s.Effect == StageEffect.RemovesEtcdMember && s.Includes(member)).All(succeeded));

    /// <summary>
    /// True for a leaving worker whose Node still exists. If it is skipped, it remains a member. False for a host that is only cleaned,
    /// because it no longer was a member.
    /// </summary>
    /// <param name="succeeded">Returns whether a stage has succeeded on the host.</param>
    public bool RemainsWhenSkipped(ClusterMember member, Func<Stage, bool> succeeded) =>
        member.Role == NodeRole.Worker
        && IsLeaving(member)
        && Stages.FirstOrDefault(s => (s.Effect == StageEffect.DeletesNode || s.Effect == StageEffect.CleansHost) && s.Includes(member))
            is { } first
        && first.Effect == StageEffect.DeletesNode
        && !succeeded(first);

    /// <summary>
    /// True for the cordon and the drain of a host whose Node is still to be deleted or uncordoned. While the deployment is stopped,
    /// somebody can uncordon the Node and pods return, so both must run again. Once the plan has begun to uncordon it, neither does.
    /// </summary>
    /// <param name="stage">A stage of the plan.</param>
    /// <param name="status">Returns the status of a stage on the host, or null if it has not begun there.</param>
    public bool DoesNotLast(Stage stage, ClusterMember member, Func<Stage, StepStatus?> status) =>
        stage.Effect is StageEffect.Cordons or StageEffect.Drains
        && Stages
            .SkipWhile(s => s.Key != stage.Key)
            .FirstOrDefault(s => s.Effect is StageEffect.DeletesNode or StageEffect.Uncordons && s.Includes(member))
            is { } end
        && (end.Effect == StageEffect.Uncordons ? status(end) is null : status(end) != StepStatus.Succeeded);

    /// <summary>True for a member whose kubelet, runtime or firewall lacks the cluster's settings when the plan has ended.</summary>
    /// <param name="isSkipped">True if a user has skipped the host.</param>
    /// <param name="succeeded">Returns whether a stage has succeeded on the host.</param>
    public bool LeavesWithoutSettings(ClusterMember member, bool isSkipped, Func<Stage, bool> succeeded)
    {
        var own = Stages.Where(s => s.Includes(member)).ToList();
        var ofSettings = own.Where(s => s.Step is "configure-kubelet" or "registries" or "image-proxy" || s.Key == FirewallForSettings);
        if (isSkipped && ofSettings.Any(s => !s.Optional && !succeeded(s)))
        {
            return true;
        }

        var isConfigured = own.Exists(s => (s.Step == "configure-kubelet" || s.Effect == StageEffect.MakesNode) && succeeded(s));
        return Spec.HasMissedSettings(member) && !isConfigured;
    }

    /// <summary>True for a node that the plan has cordoned, and has not uncordoned.</summary>
    /// <param name="succeeded">Returns whether a stage has succeeded on the host.</param>
    public bool LeavesCordoned(ClusterMember member, Func<Stage, bool> succeeded) =>
        Stages.LastOrDefault(s => s.Effect is StageEffect.Cordons or StageEffect.Uncordons && s.Includes(member) && succeeded(s))
            is { Effect: StageEffect.Cordons };

    /// <summary>
    /// The last stage that has begun and must not last after a failure or stop, with the one that undoes it (<see cref="Stage.UndoneBy"/>).
    /// Null if there is none.
    /// </summary>
    /// <param name="hasBegun">Returns whether work on a stage has begun.</param>
    public (Stage Undone, Stage Undo)? LastUndone(Func<Stage, bool> hasBegun) =>
        Stages.LastOrDefault(s => s.UndoneBy is not null && hasBegun(s)) is { } undone
            ? (undone, Stages.Single(s => s.Key == undone.UndoneBy))
            : null;

    /// <summary>The plan as JSON, for the database.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, JsonOptions);

    /// <summary>The reverse of <see cref="ToJson"/>.</summary>
    public static Plan FromJson(string json) =>
        JsonSerializer.Deserialize<Plan>(json, JsonOptions) ?? throw new JsonException(EngineMessages.StoredPlanEmpty.English);

    private static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter() },
    };

    private static readonly JsonSerializerOptions HashOptions = new(JsonOptions)
    {
        Converters = { new MessageJson { OmitsWording = true } },
    };
}
