using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives bindings to exactly the personal kubeconfigs that are valid now. Restored data has those of its own time.</summary>
internal sealed class BindKubeconfigs : IStep
{
    private static readonly ChangeCommand Bind = new("bind");

    public string Key => "bind-kubeconfigs";

    public Message Title => RestoreStepMessages.BindKubeconfigsTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            Bind.Plan(
                RestoreStepMessages.BindKubeconfigs,
                ShellScript.Text("bind-kubeconfigs", ("KUBECTL", KubeadmText.Kubectl)),
                minutes: 5,
                input: RestoreStepMessages.ValidKubeconfigs
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        // Somebody can revoke one in the meantime.
        for (var (sent, wanted) = ("", await InputAsync(context)); sent != wanted; (sent, wanted) = (wanted, await InputAsync(context)))
        {
            await context.ChangeAsync(Bind, input: Encoding.UTF8.GetBytes(wanted));
        }
    }

    private static async Task<string> InputAsync(StepContext context)
    {
        const string Label = PersonalKubeconfig.Label;
        var valid = await context.ListKubeconfigsAsync();
        var others = valid.Count == 0 ? Label : $"{Label},{Label} notin ({string.Join(',', valid.Select(k => k.Id))})";
        var bindings = valid.SelectMany(
            k => k.Bindings(),
            (k, binding) =>
                binding.Namespace is null ? binding.Json : $"{binding.Namespace} {PersonalKubeconfig.NameOf(k.Role)} {binding.Json}"
        );
        return string.Concat(bindings.Prepend(others).Select(line => line + "\n"));
    }
}
