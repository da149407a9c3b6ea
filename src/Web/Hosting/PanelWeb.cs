using System.Text.Json.Serialization;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Api;
using ClusterPanel.Web.Components;
using ClusterPanel.Web.Components.Controls;
using ClusterPanel.Web.Endpoints;
using ClusterPanel.Web.Feeds;
using ClusterPanel.Web.Hubs;
using ClusterPanel.Web.Languages;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.SignalR;
using Microsoft.OpenApi;
using MudBlazor;
using MudBlazor.Services;

namespace ClusterPanel.Web.Hosting;

/// <summary>The web part of the panel: services, sign-in and request pipeline. Its caller adds stores and SSH sessions.</summary>
internal static class PanelWeb
{
    // Programs send tokens, and browsers send cookies. The path determines which of them is checked.
    private const string Schemes = "clusterpanel";

    /// <summary>Adds all services, except implementations of Core's interfaces and Identity's stores.</summary>
    public static IServiceCollection AddPanelWeb<TUser>(this IServiceCollection services)
        where TUser : class
    {
        services.AddSingleton<DeploymentFeed>();
        services.AddHostedService<UnusedMemory>();

        services
            .AddRazorComponents()
            .AddInteractiveServerComponents()
            .AddHubOptions(o => o.MaximumReceiveMessageSize = FieldBase.MaxMessageSize);
        services.AddMudServices(options =>
        {
            options.SnackbarConfiguration.PositionClass = Defaults.Classes.Position.BottomRight;
            options.SnackbarConfiguration.VisibleStateDuration = 5000;
            options.SnackbarConfiguration.HideTransitionDuration = 150;
            options.SnackbarConfiguration.ShowTransitionDuration = 150;
        });

        services.AddTransient<MudLocalizer, MudTexts>().AddScoped<IdentityErrorDescriber, IdentityTexts>();
        services.AddCascadingAuthenticationState();
        services.AddHttpContextAccessor();
        services.AddScoped<HubCaller>();
        services.AddScoped<PageConfirmation>();
        services.AddSingleton<ConfirmedSessions>();
        services.AddScoped<IOwnPassword, OwnPassword<TUser>>();
        services.AddSingleton<KnownBrowser>();
        services.AddSingleton<TokenFile>();
        services.AddScoped<IAccess, CurrentAccess>();
        services
            .AddSignalR()
            .AddHubOptions<DeploymentHub>(o => o.AddFilter<KnownCaller>())
            .AddJsonProtocol(o => o.PayloadSerializerOptions.Converters.Add(new JsonStringEnumConverter()));
        services
            .AddAuthentication(Schemes)
            .AddPolicyScheme(Schemes, null, o =>
                o.ForwardDefaultSelector = c =>
                    TokenAuthentication.IsAsked(c) ? TokenAuthentication.SchemeName : IdentityConstants.ApplicationScheme
            )
            .AddScheme<AuthenticationSchemeOptions, TokenAuthentication>(TokenAuthentication.SchemeName, null)
            .AddIdentityCookies();
        services.AddScoped<IAccounts, IdentityAccounts<TUser>>();
        services.AddScoped<AuthenticationStateProvider, RevalidatedUser<TUser>>();
        services.ConfigureApplicationCookie(o =>
        {
            o.Cookie.Name = "clusterpanel";
            o.Cookie.HttpOnly = true;
            // Lax, so that links on other sites can open a deployment. GET changes nothing, and every POST needs an anti-forgery token.
            o.Cookie.SameSite = SameSiteMode.Lax;
            o.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
            o.LoginPath = "/login";
            o.LogoutPath = "/logout";
            o.AccessDeniedPath = "/login";
            o.ReturnUrlParameter = "returnUrl";
            // The page itself redirects, and only within its own site. The handler would write the address to a header, which fails
            // with letters such as ä.
            o.Events.OnRedirectToReturnUrl = _ => Task.CompletedTask;
            o.ExpireTimeSpan = TimeSpan.FromHours(12);
            o.SlidingExpiration = true;
            SessionLife.Watch(o.Events);
        });
        services.AddAntiforgery(o => o.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest);
        services.AddAuthorizationBuilder().SetFallbackPolicy(new AuthorizationPolicyBuilder().RequireAuthenticatedUser().Build());
        services.AddOpenApi("v1", o =>
        {
            // Clients are generated from this document, and many generators cannot read 3.2, the default.
            o.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
            o.ShouldInclude = d => d.RelativePath?.StartsWith("api/", StringComparison.Ordinal) == true;
            o.AddSchemaTransformer(EnumNames.DescribeAsync);
            o.AddDocumentTransformer(
                (document, _, _) =>
                {
                    document.Info.Version = PanelVersion.Current;
                    return Task.CompletedTask;
                }
            );
        });
        services.Configure<RouteHandlerOptions>(o => o.ThrowOnBadRequest = true);
        services.ConfigureHttpJsonOptions(o =>
        {
            o.SerializerOptions.Converters.Add(new EnumNames());
            o.SerializerOptions.NumberHandling = JsonNumberHandling.Strict;
            o.SerializerOptions.UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow;
            o.SerializerOptions.AllowDuplicateProperties = false;
        });
        return services;
    }

    /// <summary>Configures the request pipeline and the endpoints.</summary>
    public static WebApplication UsePanelWeb(this WebApplication app)
    {
        app.UseExceptionHandler("/error", createScopeForErrors: true);
        app.UseSecurityHeaders();
        TrustedProxies.Read(app.Configuration).Use(app);
        app.UseStrictTransport();
        app.UsePrefixedCookies();
        app.UseSameOrigin();
        app.UseWhen(
            c => !ApiRoutes.IsApi(c) && !TokenAuthentication.IsHub(c),
            pages =>
                pages
                    .Use(Reader.ServeAsync)
                    .Use(Reader.ShowNamesAsync)
                    .UseStatusCodePagesWithReExecute("/not-found", createScopeForStatusCodePages: true)
                    .UseRefusedForms()
        );
        app.UseWhen(ApiRoutes.IsApi, api => api.UseApiProblems());
        app.UseMiddleware<FirstRunRedirect>();
        app.UseAuthentication();
        app.UseAuthorization();
        app.UseAntiforgery();
        app.UseWhen(ApiRoutes.IsApi, api => api.UseIdempotency());

        app.MapStaticAssets().AllowAnonymous();
        app.MapHealthChecks("/healthz").AllowAnonymous();
        // A form that fails is executed again here, with POST.
        app.MapMethods("/error", [HttpMethods.Get, HttpMethods.Post], () =>
                Results.Text(
                    T("Something went wrong in the panel. Deployments are not affected. The panel's log has the details."),
                    statusCode: 500
                )
            )
            .AllowAnonymous();
        app.MapApi();
        app.MapOpenApi("/openapi/{documentName}.json");
        app.MapHub<DeploymentHub>(TokenAuthentication.HubPath);
        app.MapMetrics();
        app.MapLogDownload();
        app.MapPackageDownload();
        app.MapAuditDownload();
        app.MapHostsDownload();
        app.MapKubeconfigDownload();
        app.MapBackupDownload();
        app.MapClusterFileDownload();
        app.MapPackageUpload();
        app.MapManual();
        app.MapThirdPartySoftware();
        app.MapOpenIdConnectSignIn();
        app.MapRazorComponents<App>().AddInteractiveServerRenderMode(o => o.ContentSecurityFrameAncestorsPolicy = null);
        return app;
    }
}
