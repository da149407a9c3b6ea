using System.Diagnostics;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;
using ClusterPanel.EndToEnd.Faults;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

/// <summary>
/// .NET starts here in a process with DOTNET_STARTUP_HOOKS. The hook waits until the panel's host is built, speeds up the creation of keys,
/// and wraps the services that can cause faults.
/// </summary>
#pragma warning disable CA1050 // the runtime requires exactly this name, without a namespace
internal static class StartupHook
#pragma warning restore CA1050
{
    public static void Initialize() => DiagnosticListener.AllListeners.Subscribe(new Listeners());

    private static void Configure(IServiceCollection services)
    {
        if (RelatedRsaKeys.AreWanted)
        {
            services.AddSingleton(new RsaKeys(RelatedRsaKeys.Next));
        }

        if (Environment.GetEnvironmentVariable(FaultPlan.Variable) is { Length: > 0 } folder)
        {
            Wrap(services, new FaultPlan(folder));
        }
    }

    private static void Wrap(IServiceCollection services, FaultPlan plan)
    {
        var trigger = new FaultTrigger(plan);
        Replace<IHostSessions>(services, inner =>
            plan.ReadFacts() is { } facts ? new DescribedHosts(facts) : new FaultySessions(inner, trigger)
        );
        Replace<IDeploymentStore>(services, inner => FaultyStore.Wrap(inner, trigger));
        Replace<IDeploymentLeases>(services, inner => FaultyStore.Wrap(inner, trigger));
    }

    private static void Replace<T>(IServiceCollection services, Func<T, T> wrap)
        where T : class
    {
        var known = services.Last(s => s.ServiceType == typeof(T));
        services.Remove(known);
        services.AddSingleton(provider => wrap((T)ActivatorUtilities.CreateInstance(provider, known.ImplementationType!)));
    }

    private sealed class Listeners : IObserver<DiagnosticListener>
    {
        public void OnNext(DiagnosticListener value)
        {
            if (value.Name == "Microsoft.Extensions.Hosting")
            {
                value.Subscribe(new Building());
            }
        }

        public void OnCompleted() { }

        public void OnError(Exception error) { }
    }

    private sealed class Building : IObserver<KeyValuePair<string, object?>>
    {
        public void OnNext(KeyValuePair<string, object?> value)
        {
            if (value is { Key: "HostBuilding", Value: IHostBuilder builder })
            {
                builder.ConfigureServices((_, services) => Configure(services));
            }
        }

        public void OnCompleted() { }

        public void OnError(Exception error) { }
    }
}
