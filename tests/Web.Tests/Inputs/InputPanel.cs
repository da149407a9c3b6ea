using System.Text;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Web.Tests.Fakes;
using ClusterPanel.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.TestHost;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>
/// The complete panel behind a real server on loopback, without its background work. Tests compare its database and count its sessions with
/// hosts.
/// </summary>
public class InputPanel : PanelHost, IAsyncLifetime
{
    /// <summary>The key of their number in <see cref="StateAsync"/>.</summary>
    public const string Connections = "(connections to hosts)";

    public InputPanel()
    {
        Sessions = new WatchedSessions(Hosts);
        UseKestrel();
    }

    /// <summary>How hosts respond.</summary>
    public SampleSessions Hosts { get; } = new(TimeProvider.System) { Unreachable = { ["10.0.0.22"] = true, ["10.0.0.23"] = true } };

    /// <summary>All connections to hosts.</summary>
    public WatchedSessions Sessions { get; }

    /// <summary>The clusters' API.</summary>
    public FakeClusterApi ClusterApi { get; } = new(TimeProvider.System);

    /// <summary>Its address.</summary>
    public Uri Root { get; private set; } = default!;

    public virtual ValueTask InitializeAsync()
    {
        StartServer();
        Root = new Uri(Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single());
        return ValueTask.CompletedTask;
    }

    /// <summary>A browser, or a program that sends a token.</summary>
    public HttpClient NewBrowser(string? token = null)
    {
        // UTF-8, so that a header can contain forbidden characters.
        var client = new HttpClient(
            new SocketsHttpHandler
            {
                AllowAutoRedirect = false,
                UseProxy = false,
                RequestHeaderEncodingSelector = (_, _) => Encoding.UTF8,
            }
        )
        {
            BaseAddress = Root,
        };
        if (token is not null)
        {
            client.DefaultRequestHeaders.Authorization = new("Bearer", token);
        }

        return client;
    }

    /// <summary>A token of an administrator.</summary>
    public async Task<string> NewTokenAsync(CancellationToken stop)
    {
        var owner = (await Services.GetRequiredService<IAccountStore>().ListAsync(stop)).Single(a => a.Name == User);
        var actor = new Actor(owner.Id, owner.Name, owner.Role, null, null);
        return (
            await TokenService.IssueAsync(
                actor,
                "inputs",
                Role.Administrator,
                1,
                managesAccounts: true,
                Services.GetRequiredService<ITokenStore>(),
                TimeProvider.System,
                stop
            )
        ).Secret;
    }

    /// <summary>The stored data, and the number of connections to hosts: the same before and after a refused request.</summary>
    public async Task<IReadOnlyDictionary<string, string>> StateAsync(CancellationToken stop) =>
        new SortedDictionary<string, string>(
            (await DatabaseImage.OfAsync(Services.GetRequiredService<IDbContextFactory<AppDbContext>>(), stop)).ToDictionary(
                StringComparer.Ordinal
            ),
            StringComparer.Ordinal
        )
        {
            [Connections] = $"{Sessions.Count}",
            ["(cordoned nodes)"] = string.Join(' ', ClusterApi.Cordoned),
        };

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        builder
            .UseSetting("Panel:Listen", "http://127.0.0.1:0")
            .ConfigureTestServices(services =>
            {
                services.Replace(ServiceDescriptor.Singleton<IHostSessions>(Sessions));
                services.Replace(ServiceDescriptor.Singleton<IClusterApi>(ClusterApi));
                services.Replace(ServiceDescriptor.Singleton<Core.Changes.IClusterRights>(ClusterApi));

                // Hundreds of wrong passwords come from one address here, and each needs a response.
                services.Replace(ServiceDescriptor.Singleton<ITryLimits, FakeTryLimits>());

                // Background work stores data and connects by itself. Here, only requests may.
                foreach (
                    var worker in services
                        .Where(s =>
                            s.ServiceType == typeof(IHostedService) && s.ImplementationType?.Assembly == typeof(AppDbContext).Assembly
                        )
                        .ToList()
                )
                {
                    services.Remove(worker);
                }
            });
    }
}
