using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Binds the <see cref="AdminGroup"/> of a revocation. Restored data can lack that binding, so that no admin.conf works. The step therefore
/// signs a short-lived certificate that needs none.
/// </summary>
internal sealed class AdmitAdminGroup : IStep<AdmitAdminGroup.Options>
{
    private static readonly ReadCommand ReadFiles = new("files");
    private static readonly ChangeCommand Admit = new("admit");
    private static readonly ChangeCommand KeepKubeletAccess = new("kubelet-access");
    private static readonly Wait ForBinding = new(
        KubeconfigStepMessages.BindingAccepted,
        TimeSpan.FromMinutes(3),
        KubeconfigStepMessages.WebhookIsDown
    );

    public string Key => "admit-admin-group";

    public Message Title => KubeconfigStepMessages.AdmitTitle;

    public Options DefaultArguments(PlanInput input) => new(IsNew: false);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, Options arguments) =>
        [
            ReadFiles.Plan(KubeconfigStepMessages.ReadAuthority, "tar -C /etc/kubernetes -chf - pki/ca.crt pki/ca.key admin.conf"),
            Admit.Plan(KubeconfigStepMessages.Admit, ShellScript.Text("admit-admin-group"), input: KubeconfigStepMessages.AdmitInput),
            KeepKubeletAccess.Plan(KubeconfigStepMessages.KeepKubeletAccess, KubeletAccess.Grant),
        ];

    public async Task RunAsync(StepContext context)
    {
        var archive = (await context.FetchAsync(ReadFiles)).RawOutput;
        var files = HostAnswer.Read(context.Target.HostName, "/etc/kubernetes", () => FileArchive.Read(archive));
        var stored = await context.Kubeconfig.FindGroupAsync();
        var newest = AdminGroup.Newest(stored, MasterFiles.UserOf(files.Find("admin.conf"))?.Organization);
        var group = context.Arguments<Options>().IsNew ? AdminGroup.Since(context.RequestedAt) : newest;
        if (group is null)
        {
            await context.SayAsync(KubeconfigStepMessages.NeverRevoked);
            return;
        }

        var binding = RoleBindings.Json(AdminGroup.OfKubeadm, null, "cluster-admin", new(BindingSubject.Group, group), []);
        var superuser = HostAnswer.Read(context.Target.HostName, "/etc/kubernetes/pki", () => Superuser(context, files));
        await context.UntilAsync(ForBinding, () => TryChangeAsync(context, Admit, $"{binding}\n{superuser}"));
        if (newest != stored)
        {
            // A panel that has imported an older backup has the revoked file.
            await context.Kubeconfig.SaveAsync(await ClusterCa.TakeAsync(context, files["admin.conf"]));
        }

        await context.UntilAsync(ForBinding, () => TryChangeAsync(context, KeepKubeletAccess, ""));
    }

    private static string Superuser(StepContext context, FileArchive files)
    {
        using var authority = CertificateAuthority.Open(files.Pair("pki/ca"));
        var now = context.Time.GetUtcNow();
        var profile = new KubeconfigProfile(
            "",
            "clusterpanel",
            AdminGroup.Irrevocable,
            $"https://{context.Target.Address}:{context.Spec.ApiServerPort}"
        );
        var client = authority.Issue(
            new(profile.User, profile.Organization, CertificateUsage.Client, []),
            now,
            now.AddHours(1),
            context.Keys
        );
        return KubeconfigText.Of(profile, authority.Certificate, client);
    }

    private static async Task<Message?> TryChangeAsync(StepContext context, ChangeCommand command, string input)
    {
        try
        {
            await context.ChangeAsync(command, input: Encoding.UTF8.GetBytes(input));
            return null;
        }
        catch (CommandFailedException e) when (e.Kind == FailureKind.Permanent)
        {
            return e.Reason;
        }
    }

    /// <param name="IsNew">True for the group of this deployment. False for that of the last revocation, if there was one.</param>
    public sealed record Options(bool IsNew);
}
