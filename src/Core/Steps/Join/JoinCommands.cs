using System.Text;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>Common parts of joining masters and workers.</summary>
internal static partial class JoinCommands
{
    public static readonly BackgroundCommand Join = new("join");
    public static readonly ReadCommand ReadCa = new("ca");
    private static readonly ChangeCommand CreateToken = new("token");
    private static readonly ChangeCommand RemoveNode = new("remove-node");
    private static readonly BackgroundCommand Undo = new("undo");

    /// <summary>Reads the cluster's CA certificate on a healthy master.</summary>
    public static PlannedCommand PlanCa => ReadCa.Plan(NodeStepMessages.ReadCaCertificate, "cat /etc/kubernetes/pki/ca.crt").OnAnyMaster();

    /// <summary>Commands on a healthy master that provide a token and the CA certificate.</summary>
    public static IEnumerable<PlannedCommand> PlanToken(ClusterSpec spec) =>
        [
            ApiReady.Plan(spec).OnAnyMaster(),
            CreateToken
                .Plan(NodeStepMessages.CreateJoinToken, "kubeadm --kubeconfig /etc/kubernetes/admin.conf token create --ttl 15m")
                .OnAnyMaster(),
            PlanCa,
        ];

    /// <summary>Commands that undo an incomplete join, which kubeadm cannot resume: first the Node, then the files on the host.</summary>
    public static IEnumerable<PlannedCommand> PlanUndo(ClusterSpec spec, ClusterMember target) =>
        [
            RemoveNode.Plan(NodeStepMessages.RemoveNodeOfIncompleteJoin, DeleteNode.Script(target)).OnAnyMaster(),
            Undo.Plan(
                NodeStepMessages.UndoIncompleteJoin,
                $"rm -f {HostDirectories.Root}/kubeadm/joined\n{KubeadmText.Undo(spec)}",
                minutes: 10
            ),
        ];

    /// <summary>Runs the commands of <see cref="PlanUndo"/>.</summary>
    public static async Task UndoAsync(StepContext context, ClusterMember master)
    {
        await context.ChangeAsync(RemoveNode, master);
        await context.ForgetBackgroundAsync(Undo);
        await context.RunInBackgroundAsync(Undo);
        await context.ForgetBackgroundAsync(Join);
    }

    /// <summary>
    /// Runs a join, and repeats it once if kubeadm fails. An unreachable master or an election in etcd is enough for kubeadm to stop early.
    /// </summary>
    /// <param name="context">The step's context.</param>
    /// <param name="join">Checks the progress, undoes an incomplete join, and runs the command <c>join</c>.</param>
    public static async Task TwiceAsync(StepContext context, Func<Task> join)
    {
        try
        {
            await join();
        }
        catch (CommandFailedException e)
            when (e.Kind == FailureKind.Permanent && e.ExitCode != RejectedConfiguration.ExitCode && e.CommandKey == Join.Key)
        {
            await context.SayAsync(NodeStepMessages.JoinRepeated(e.Reason));
            await context.ForgetBackgroundAsync(Join);
            await join();
        }
    }

    // https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/#token-format
    [GeneratedRegex(@"\A[a-z0-9]{6}\.[a-z0-9]{16}\z", RegexOptions.CultureInvariant)]
    private static partial Regex Token();

    /// <summary>A new token and the CA certificate, as the join script reads them.</summary>
    public static async Task<byte[]> MaterialAsync(StepContext context, ClusterMember master)
    {
        var ca = await ClusterCa.ReadAsync(context, master);
        var token = await context.SecretChangeAsync(CreateToken, Token(), master);

        // Plans of earlier versions discover the cluster by the CA's hash.
        var trust = context.Commands.Any(c => c.Script.Contains("$ca_hash", StringComparison.Ordinal))
            ? JoinMaterial.CaHash(ca)
            : Convert.ToBase64String(Encoding.ASCII.GetBytes(ca));
        return Encoding.ASCII.GetBytes($"{token}\n{trust}\n");
    }
}
