using System.Text.Json;
using System.Text.Json.Serialization;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>A step on a set of hosts.</summary>
/// <param name="Key">
/// Name of the stage, unique in the plan: letters, digits and hyphens. Names of systemd units on hosts contain it.
/// </param>
/// <param name="Step">Key of the step (<see cref="IStep.Key"/>).</param>
/// <param name="Title">The title for users: "Join masters".</param>
/// <param name="Width">The maximum number of hosts at once. When one is done, the next one starts.</param>
/// <param name="Hosts">The hosts in order, with their commands.</param>
public sealed record Stage(string Key, string Step, Message Title, int Width, IReadOnlyList<StageHost> Hosts)
{
    /// <summary>
    /// True if a host can start this stage as soon as it has completed the previous one. False if the stage waits for all hosts.
    /// </summary>
    public bool WithPrevious { get; init; }

    /// <summary>
    /// Key of another stage of the same group, or null. Hosts start this stage only after all have completed that one, except those for
    /// which that one is still to come. With a <see cref="Width"/> of 1, each also waits for the hosts that are listed before it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? After { get; init; }

    /// <summary>The arguments of an <see cref="IStep{TArguments}"/>. Null for other steps.</summary>
    public JsonElement? Arguments { get; init; }

    /// <summary>How the stage affects the membership of its hosts.</summary>
    public StageEffect Effect { get; init; }

    /// <summary>True if the deployment continues and succeeds with a warning when the stage fails on a host.</summary>
    public bool Optional { get; init; }

    /// <summary>
    /// Key of the later stage that undoes this one, such as the return of a master to the load balancers, or null. If the deployment fails
    /// or a user stops it in between, that stage runs at once. After a retry, both run again.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? UndoneBy { get; init; }

    /// <summary>
    /// The maximum number of hosts between the start of this stage and the end of its group, or null if only the widths limit them. For the
    /// first stage of a group.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Wave { get; init; }

    /// <summary>How many hosts of a <see cref="Wave"/> can have failed while others still start.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int MostFailed { get; init; }

    /// <summary>
    /// True if the deployment can pause before this stage until its maintenance window opens again, because nothing is incomplete then. For
    /// the first stage of a group.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MayPause { get; init; }

    /// <summary>True for a check that also works on a half-changed host (<see cref="IStep.ReliesOn"/>). Earlier plans have none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MayRepeat { get; init; }

    /// <summary>
    /// True if the cluster has the plan's spec when this stage begins. If the deployment fails or is stopped from here on, the record gets
    /// that spec, so that the cluster can be used and changed.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FollowsChange { get; init; }

    /// <summary>Key of the first of the optional stages whose failures this one sums up, or null. Its retry repeats them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? JudgesFrom { get; init; }

    /// <summary>True if the stage runs on the host.</summary>
    public bool Includes(ClusterMember host) => Hosts.Any(h => h.Member.HostId == host.HostId);
}
