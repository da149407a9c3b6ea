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
    /// <summary>Reads the cluster's CA certificate on a healthy master.</summary>
    public static PlannedCommand CaCertificate =>
        PlannedCommand.Read("ca", NodeStepMessages.ReadCaCertificate, "cat /etc/kubernetes/pki/ca.crt") with
        {
            OnControlPlane = true,
        };

    // A joining node verifies the ConfigMap cluster-info by a signature for its token. The controller manager creates the same one, but up
    // to 20 s later: when a cluster has just been created, and when etcd had no quorum while its second member joined.
    private const string SignKey = "sign-cluster-info";

    /// <summary>Commands on a healthy master that provide a token and the CA certificate.</summary>
    public static IEnumerable<PlannedCommand> OnControlPlane(ClusterSpec spec) =>
        [
            ApiReady.Command(spec.ApiServerPort),
            PlannedCommand.Change(
                "token",
                NodeStepMessages.CreateJoinToken,
                "kubeadm --kubeconfig /etc/kubernetes/admin.conf token create --ttl 15m"
            ) with
            {
                OnControlPlane = true,
            },
            PlannedCommand.Read(
                "cluster-info",
                NodeStepMessages.ReadClusterInfo,
                $"{KubeadmText.Kubectl} -n kube-public get configmap cluster-info -o 'jsonpath={{.data.kubeconfig}}'"
            ) with
            {
                OnControlPlane = true,
            },
            PlannedCommand.Change(
                SignKey,
                NodeStepMessages.SignClusterInfo,
                ShellScript.Text("sign-cluster-info", ("KUBECTL", KubeadmText.Kubectl))
            ) with
            {
                OnControlPlane = true,
                Input = NodeStepMessages.TokenIdAndSignature,
            },
            CaCertificate,
        ];

    /// <summary>Commands that undo an incomplete join, which kubeadm cannot resume: first the Node, then the files on the host.</summary>
    public static IEnumerable<PlannedCommand> Undo(ClusterSpec spec, ClusterMember target) =>
        [
            PlannedCommand.Change(
                "remove-node",
                NodeStepMessages.RemoveNodeOfIncompleteJoin,
                $"{KubeadmText.Kubectl} delete node {target.NodeName} --ignore-not-found"
            ) with
            {
                OnControlPlane = true,
            },
            PlannedCommand.Background(
                "undo",
                NodeStepMessages.UndoIncompleteJoin,
                $"rm -f {HostDirectories.Root}/kubeadm/joined\n{KubeadmText.Reset(spec)}",
                10
            ),
        ];

    /// <summary>Runs the commands of <see cref="Undo"/>.</summary>
    public static async Task UndoAsync(StepContext context, ClusterMember master, CancellationToken cancellationToken)
    {
        await context.ChangeAsync("remove-node", cancellationToken, master);
        await context.ForgetBackgroundAsync("undo", cancellationToken);
        await context.RunInBackgroundAsync("undo", cancellationToken);
        await context.ForgetBackgroundAsync("join", cancellationToken);
    }

    /// <summary>
    /// Runs a join, and repeats it once if kubeadm fails. An unreachable master or an election in etcd is enough for kubeadm to stop early.
    /// </summary>
    /// <param name="context">The step's context.</param>
    /// <param name="join">Checks the progress, undoes an incomplete join, and runs the command <c>join</c>.</param>
    /// <param name="cancellationToken">Cancels the call.</param>
    public static async Task TwiceAsync(StepContext context, Func<CancellationToken, Task> join, CancellationToken cancellationToken)
    {
        try
        {
            await join(cancellationToken);
        }
        catch (CommandFailedException e)
            when (e.Kind == FailureKind.Permanent && e.ExitCode != RejectedConfiguration.ExitCode && context.IsOf("join", e))
        {
            await context.SayAsync(NodeStepMessages.JoinRepeated(e.Reason), cancellationToken);
            await context.ForgetBackgroundAsync("join", cancellationToken);
            await join(cancellationToken);
        }
    }

    // https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/#token-format
    [GeneratedRegex(@"\A[a-z0-9]{6}\.[a-z0-9]{16}\z", RegexOptions.CultureInvariant)]
    private static partial Regex Token();

    /// <summary>A new token and the CA's hash, as the join script reads them.</summary>
    public static async Task<byte[]> MaterialAsync(StepContext context, ClusterMember master, CancellationToken cancellationToken)
    {
        var ca = await ClusterCa.ReadAsync(context, master, cancellationToken);
        var token = await context.SecretChangeAsync("token", Token(), cancellationToken, master);
        var info = await context.FetchAsync("cluster-info", cancellationToken, master);
        var signature = JoinMaterial.Signature(token, info.RawOutput.Span);
        await context.ChangeAsync(SignKey, cancellationToken, master, Encoding.ASCII.GetBytes($"{token.Split('.')[0]}\n{signature}\n"));
        return Encoding.ASCII.GetBytes($"{token}\n{JoinMaterial.CaHash(ca)}\n");
    }
}
