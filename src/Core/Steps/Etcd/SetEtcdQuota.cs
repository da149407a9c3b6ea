using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Restarts a master's etcd with another quota while all other members are healthy.</summary>
public sealed class SetEtcdQuota : IStep
{
    private const string Right = "right";

    /// <inheritdoc/>
    public string Key => "etcd-quota";

    /// <inheritdoc/>
    public Message Title => EtcdStepMessages.SetEtcdQuotaTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var argument = $"--quota-backend-bytes={EtcdQuota.Argument(input.Spec.EtcdQuotaGiB ?? EtcdQuota.DefaultGiB)}";
        return
        [
            EtcdCommands.Command,
            PlannedCommand.Read("quota", EtcdStepMessages.CheckQuota, ShellScript.Text("etcd-quota-state", ("ARGUMENT", argument))),
            PlannedCommand.Change("set-quota", EtcdStepMessages.WriteQuota(argument), EtcdText.SetQuota(argument)),
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        if (await context.ReadAsync("quota", cancellationToken) == Right)
        {
            await context.SayAsync(EtcdStepMessages.QuotaIsAlreadySet, cancellationToken);
        }
        else
        {
            await EtcdCommands.OthersHealthyAsync(context, cancellationToken);
            await context.ChangeAsync("set-quota", cancellationToken);
            await context.UntilAsync(
                new Wait(EtcdStepMessages.EtcdRunsWithNewQuota, TimeSpan.FromMinutes(5), EtcdStepMessages.KubeletIsBusy),
                async token => await context.ReadAsync("quota", token) is var state && state == Right ? null : state,
                cancellationToken
            );
        }

        await EtcdCommands.HealthyAsync(context, cancellationToken);
    }
}
