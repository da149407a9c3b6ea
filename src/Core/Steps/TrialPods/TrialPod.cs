using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Steps;

/// <summary>Judges the pod network from a pod: a new one starts on the step's target, resolves a name, and ends.</summary>
internal static class TrialPod
{
    /// <summary>The label of trial pods.</summary>
    public const string Label = "clusterpanel.io/trial";

    // The exit codes of pod-test-functions.sh.
    private const int HasObstacle = 10;
    private const int DoesNotStart = 11;
    private const int DoesNotResolve = 12;

    private static readonly ChangeCommand Try = new("trial-pod");

    // A new node needs some seconds for the rules of Services. Only then is it worth asking whether a policy is in the way.
    private static readonly TimeSpan FirstPatience = TimeSpan.FromSeconds(15);

    public static PlannedCommand[] Plan(ClusterSpec spec) =>
        spec.IsSimulator
            ? []
            : [Try.Plan(TrialMessages.Try, Script("try-pod", spec), minutes: 10, input: TrialMessages.TryInput), NetworkPolicies.PlanOfDns];

    public static bool IsPlanned(StepContext context) => context.HasCommand(Try);

    /// <summary>A script that includes <c>pod-test-functions.sh</c>.</summary>
    public static string Script(string name, ClusterSpec spec, params (string, object)[] arguments) =>
        ShellScript.Text(
            name,
            [
                ("PAUSE", "$sandbox_image"),
                ("OWN_NETWORK", spec.HasOwnNetwork ? "true" : "false"),
                ("QUESTION", DnsPart.IsIn(spec) ? string.Concat(DnsPart.Question(spec).Skip(2)) : ""),
                .. arguments,
            ]
        );

    /// <param name="master">A master whose API server is ready.</param>
    /// <param name="patience">How long the pod may take to start, and the name to resolve.</param>
    /// <param name="dnsPods">Addresses that must answer too.</param>
    public static async Task<TrialResult> RunAsync(StepContext context, ClusterMember master, TimeSpan patience, string[] dnsPods)
    {
        var failure = await TryAsync(context, FirstPatience, dnsPods);
        if (failure?.ExitCode == DoesNotResolve && await NetworkPolicies.FindAsync(context, master) is { } policy)
        {
            return new() { NotTested = TrialMessages.NameNotTested(policy) };
        }

        // A Node is Ready as soon as its pod network has a configuration, which can be minutes before that works.
        if (failure?.ExitCode is DoesNotStart or DoesNotResolve && patience > FirstPatience)
        {
            failure = await TryAsync(context, patience - FirstPatience, dnsPods);
        }

        if (failure is not null)
        {
            return ResultOf(failure, context.Target);
        }

        return DnsPart.IsIn(context.Spec) ? new() : new() { NotTested = TrialMessages.NoDns };
    }

    public static bool IsResult(CommandFailedException failure) => failure.ExitCode is HasObstacle or DoesNotStart or DoesNotResolve;

    public static TrialResult ResultOf(CommandFailedException failure, ClusterMember node)
    {
        var words = failure.LastLines is [.., var last] ? last : "";
        return failure.ExitCode switch
        {
            HasObstacle => new() { NotTested = Obstacle(words, node) },
            DoesNotStart => new() { Failure = TrialMessages.DoesNotStart(node.NodeName, words), HasNotStarted = true },
            _ => new() { Failure = TrialMessages.DoesNotResolve(node.NodeName, Ipv4Networks.IsIPv4(words) ? words : "kube-dns") },
        };
    }

    private static Message Obstacle(string word, ClusterMember node) =>
        word switch
        {
            "network" => TrialMessages.NoNetwork,
            "full" => TrialMessages.NodeIsFull(node.NodeName),
            "refused" => TrialMessages.PodRefused,
            "static" => TrialMessages.NoStaticPods(node.NodeName),
            _ => TrialMessages.HostLacks(node.NodeName, word),
        };

    private static async Task<CommandFailedException?> TryAsync(StepContext context, TimeSpan patience, string[] dnsPods)
    {
        try
        {
            await context.ChangeAsync(Try, input: Encoding.UTF8.GetBytes($"{(int)patience.TotalSeconds} {string.Join(' ', dnsPods)}\n"));
            return null;
        }
        catch (CommandFailedException e) when (IsResult(e))
        {
            return e;
        }
    }
}
