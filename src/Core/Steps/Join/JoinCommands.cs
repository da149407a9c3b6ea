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
    private static readonly ReadCommand ReadClusterInfo = new("cluster-info");
    private static readonly ChangeCommand SignClusterInfo = new("sign-cluster-info");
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
            ReadClusterInfo
                .Plan(
                    NodeStepMessages.ReadClusterInfo,
                    $$"""{{KubeadmText.Kubectl}} -n kube-public get configmap cluster-info -o 'jsonpath={.data.kubeconfig}'"""
                )
                .OnAnyMaster(),
            SignClusterInfo
                .Plan(
                    NodeStepMessages.SignClusterInfo,
                    ShellScript.Text("sign-cluster-info", ("KUBECTL", KubeadmText.Kubectl)),
                    input: NodeStepMessages.TokenIdAndSignature
                )
                .OnAnyMaster(),
            PlanCa,
        ];

    /// <summary>Commands that undo an incomplete join, which kubeadm cannot resume: first the Node, then the files on the host.</summary>
    public static IEnumerable<PlannedCommand> PlanUndo(ClusterSpec spec, ClusterMember target) =>
        [
            RemoveNode.Plan(NodeStepMessages.RemoveNodeOfIncompleteJoin, DeleteNode.Script(target)).OnAnyMaster(),
            Undo.Plan(
                NodeStepMessages.UndoIncompleteJoin,
                $"rm -f {HostDirectories.Root}/kubeadm/joined\n{KubeadmText.Reset(spec)}",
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

    /// <summary>A new token and the CA's hash, as the join script reads them.</summary>
    public static async Task<byte[]> MaterialAsync(StepContext context, ClusterMember master)
    {
        var ca = await ClusterCa.ReadAsync(context, master);
        var token = await context.SecretChangeAsync(CreateToken, Token(), master);

        // A joining node verifies the ConfigMap cluster-info by a signature for its token. The controller manager creates the same one, but
        // up to 20 s later: when a cluster has just been created, and when etcd had no quorum while its second member joined.
        var info = await context.FetchAsync(ReadClusterInfo, master);
        var signature = JoinMaterial.Signature(token, info.RawOutput.Span);
        await context.ChangeAsync(SignClusterInfo, master, Encoding.ASCII.GetBytes($"{token.Split('.')[0]}\n{signature}\n"));
        return Encoding.ASCII.GetBytes($"{token}\n{JoinMaterial.CaHash(ca)}\n");
    }
}
