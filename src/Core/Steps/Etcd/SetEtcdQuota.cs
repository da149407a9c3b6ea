using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Restarts a master's etcd with another quota while all other members are healthy.</summary>
internal sealed class SetEtcdQuota : IStep
{
    private static readonly CheckCommand HasQuota = new("quota");
    private static readonly ChangeCommand SetQuota = new("set-quota");

    public string Key => "etcd-quota";

    public Message Title => EtcdStepMessages.SetEtcdQuotaTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var argument = $"--quota-backend-bytes={EtcdQuota.Argument(input.Spec.EtcdQuotaGiB ?? EtcdQuota.DefaultGiB)}";
        return
        [
            EtcdCommands.PlanMembers,
            HasQuota.Plan(EtcdStepMessages.CheckQuota, ShellScript.Text("etcd-quota-state", ("ARGUMENT", argument))),
            SetQuota.Plan(
                EtcdStepMessages.WriteQuota(argument),
                EtcdText.SetQuota(argument, target.Address, input.Spec.ApiServerPort),
                minutes: 12
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        if (await context.HoldsAsync(HasQuota))
        {
            await context.SayAsync(EtcdStepMessages.QuotaIsAlreadySet);
        }
        else
        {
            await EtcdCommands.OthersHealthyAsync(context);
            await context.ChangeAsync(SetQuota);
            await context.UntilAsync(
                new Wait(EtcdStepMessages.EtcdRunsWithNewQuota, TimeSpan.FromMinutes(5), EtcdStepMessages.KubeletIsBusy),
                async () => await context.WhyNotAsync(HasQuota)
            );
        }

        await EtcdCommands.HealthyAsync(context);
    }
}
