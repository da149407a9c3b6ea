using System.Text;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>Takes revoked kubeconfigs, the administrator's and personal ones, out of all bindings, also the owner's.</summary>
internal sealed class UnbindRevoked : IStep
{
    private const int MaxRounds = 3;
    private const int MaxNamed = 10;

    private static readonly ReadCommand ReadPage = new("list");
    private static readonly ChangeCommand Edit = new("edit");

    public string Key => "unbind-revoked";

    public Message Title => KubeconfigStepMessages.UnbindTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ReadPage.Plan(
                KubeconfigStepMessages.ListBindings,
                ShellScript.Text("read-api-path", ("KUBECTL", KubeadmText.Kubectl)),
                input: KubeconfigStepMessages.PathInput
            ),
            Edit.Plan(
                KubeconfigStepMessages.EditBindings,
                ShellScript.Text("edit-bindings", ("KUBECTL", KubeadmText.Kubectl)),
                minutes: 5,
                input: KubeconfigStepMessages.EditsInput
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        var edits = await FindEditsAsync(context);
        for (var round = 0; round < MaxRounds && edits.Count > 0; round++)
        {
            await context.ChangeAsync(Edit, input: Encoding.UTF8.GetBytes(string.Concat(edits.Select(e => $"{e.Path} {e.Json}\n"))));
            edits = await FindEditsAsync(context);
        }

        if (edits.Count > 0)
        {
            throw context.Failure(
                KubeconfigStepMessages.BindingsRemain,
                KubeconfigStepMessages.RemoveAtSource(edits.Take(MaxNamed).Select(e => e.Path))
            );
        }
    }

    private static async Task<IReadOnlyList<BindingEdit>> FindEditsAsync(StepContext context)
    {
        var group = await context.Kubeconfig.FindGroupAsync();
        var valid = (await context.ListKubeconfigsAsync()).Select(k => k.Subject).ToHashSet();
        return await RoleBindings.TakeOutAsync(HasEnded, ReadAsync);

        bool HasEnded(BindingSubject subject) =>
            PersonalKubeconfig.IsSubject(subject)
                ? !valid.Contains(subject.Name)
                : group is not null && AdminGroup.IsRevoked(subject, group);

        async Task<JsonObject> ReadAsync(string path)
        {
            var page = await context.FetchAsync(ReadPage, input: Encoding.UTF8.GetBytes(path + "\n"));
            return HostAnswer.Read(context.Target.HostName, path, () => JsonNode.Parse(page.Output)!.AsObject());
        }
    }
}
