using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives a node's runtime the proxy of the settings, or removes it. No other program gets it.</summary>
internal sealed class ConfigureImageProxy : IStep
{
    private static readonly CheckCommand State = new("proxy");
    private static readonly ChangeCommand Write = new("write-proxy");

    public string Key => "image-proxy";

    public Message Title => RegistryMessages.ConfigureProxyTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.ChangeSettings ? StepPhase.ConfigureNodes : null;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        return
        [
            State.Plan(RegistryMessages.CompareProxy, StateScript(input.Spec, target), input: RegistryMessages.ProxyInput),
            Write.Plan(
                RegistryMessages.WriteProxy(ContainerRuntimes.Of(input.Spec).Name),
                ShellScript.Text("write-proxy", Arguments(input.Spec, target)),
                minutes: 3,
                input: RegistryMessages.ProxyInput
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var url = await InputAsync(context.Spec, context.OpenAsync);
        switch (await context.ReadAsync(State, input: url))
        {
            case null:
                await context.SayAsync(HostStepMessages.AlreadyUpToDate);
                return;
            case "stops containers":
                throw context.Failure(Title, RegistryMessages.ProxyStopsContainers, FailureKind.Configuration);
        }

        await context.ChangeAsync(Write, input: url);
        if (await context.ReadAsync(State, input: url) is { } state)
        {
            throw context.Failure(HostStepMessages.ChangeHadNoEffect, state);
        }
    }

    /// <summary>Prints "right", "differs" or "stops containers". Its input is <see cref="InputAsync"/>.</summary>
    public static string StateScript(ClusterSpec spec, ClusterMember target) => ShellScript.Text("proxy-state", Arguments(spec, target));

    public static async Task<byte[]> InputAsync(ClusterSpec spec, Func<ClusterSecret, Task<byte[]>> open) =>
        Encoding.UTF8.GetBytes(await UrlAsync(spec, open) + "\n");

    private static (string, object)[] Arguments(ClusterSpec spec, ClusterMember target)
    {
        // CNI plugins inherit the runtime's environment, and some call the API server. Registries can run in the cluster.
        string[] direct =
        [
            "localhost",
            "127.0.0.0/8",
            spec.PodSubnet,
            spec.ServiceSubnet,
            spec.VirtualIp,
            spec.ApiServerName,
            ".svc",
            $".{spec.DnsDomain}",
            target.Address,
            .. spec.ImageProxy?.NoProxy ?? [],
        ];
        return [("RUNTIME", ContainerRuntimes.Of(spec).Unit), ("ADDRESS", target.Address), ("NO_PROXY", string.Join(',', direct))];
    }

    private static async Task<string> UrlAsync(ClusterSpec spec, Func<ClusterSecret, Task<byte[]>> open)
    {
        if (spec.ImageProxy is not { User: { } user, Password: { } secret } proxy)
        {
            return spec.ImageProxy?.Url ?? "";
        }

        var password = Uri.EscapeDataString(Encoding.UTF8.GetString(await open(secret)));
        return proxy.Url.Replace("://", $"://{Uri.EscapeDataString(user)}:{password}@", StringComparison.Ordinal);
    }
}
