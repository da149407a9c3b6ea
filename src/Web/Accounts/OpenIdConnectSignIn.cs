using ClusterPanel.Core.Access;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Identity;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace ClusterPanel.Web.Accounts;

/// <summary>
/// Sign-in through an identity provider, if the settings name one: code flow with PKCE, with the client of ASP.NET Core.
/// </summary>
internal static partial class OpenIdConnectSignIn
{
    public const string Scheme = "OpenIdConnect";

    /// <summary>Marks a sign-in for which the provider had to request the password.</summary>
    public const string AskedAgain = "clusterpanel:again";

    private const string StartPath = "/login/openid-connect";

    /// <summary>Adds the scheme if the settings name a provider. Needs Identity's cookies.</summary>
    /// <exception cref="WrongSettingException">A setting is missing or invalid.</exception>
    public static IServiceCollection AddOpenIdConnectSignIn<TUser>(this IServiceCollection services, IConfiguration configuration)
        where TUser : class
    {
        if (OpenIdConnectSettings.Read(configuration) is { } settings)
        {
            services.AddSingleton(settings);
            services.AddScoped<OpenIdConnectAnswers<TUser>>();
            services
                .AddAuthentication()
                .AddOpenIdConnect(Scheme, settings.DisplayName, o =>
                {
                    Configure(o, settings);
                    o.EventsType = typeof(OpenIdConnectAnswers<TUser>);
                });
        }

        return services;
    }

    /// <summary>Maps the address of the sign-in button, if there is one.</summary>
    public static void MapOpenIdConnectSignIn(this WebApplication app)
    {
        if (app.Services.GetService<OpenIdConnectSettings>() is not null)
        {
            app.MapGet(StartPath, StartAsync).AllowAnonymous();
        }
    }

    /// <summary>The address of the sign-in button.</summary>
    /// <param name="returnUrl">The page after the sign-in. It is checked there.</param>
    /// <param name="again">True if the provider must request the password, even if it has a session.</param>
    public static string StartAddress(string? returnUrl, bool again = false) =>
        StartPath + new QueryBuilder { { "returnUrl", returnUrl ?? "/" } } + (again ? "&again=true" : "");

    /// <summary>The sign-in page, with the reason why the sign-in was rejected.</summary>
    /// <param name="returnUrl">The page that the user wanted to open.</param>
    public static string RefusedAddress(ExternalSignInOutcome outcome, string? returnUrl) =>
        "/login" + new QueryBuilder { { "refused", outcome.ToString() }, { "returnUrl", LocalPath.Of(returnUrl) } };

    private static void Configure(OpenIdConnectOptions options, OpenIdConnectSettings settings)
    {
        options.Authority = settings.Authority.AbsoluteUri;
        options.RequireHttpsMetadata = settings.Authority.Scheme == Uri.UriSchemeHttps;
        options.ClientId = settings.ClientId;
        options.ClientSecret = settings.ClientSecret;
        options.SignInScheme = IdentityConstants.ExternalScheme;
        options.ResponseType = OpenIdConnectResponseType.Code;
        options.UsePkce = true;

        // The response arrives as a plain link, so the cookies of the sign-in do not have to be sent with forms of other sites.
        options.ResponseMode = OpenIdConnectResponseMode.Query;
        foreach (var cookie in (CookieBuilder[])[options.CorrelationCookie, options.NonceCookie])
        {
            cookie.SameSite = SameSiteMode.Lax;
            cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
        }

        // The provider cannot sign users out of the panel, so the panel does not serve these paths.
        options.RemoteSignOutPath = default;
        options.SignedOutCallbackPath = default;

        // Claims keep the provider's names, and none is dropped, because the settings may name any of them.
        options.MapInboundClaims = false;
        options.ClaimActions.Clear();
        options.DisableTelemetry = true;
    }

    private static async Task StartAsync(HttpContext context, string? returnUrl, bool? again, ILogger<OpenIdConnectSettings> logger)
    {
        try
        {
            var properties = new OpenIdConnectChallengeProperties { RedirectUri = LocalPath.Of(returnUrl) };
            if (again == true)
            {
                properties.Items[AskedAgain] = "";
                (properties.Prompt, properties.MaxAge) = (OpenIdConnectPrompt.Login, TimeSpan.Zero);
            }

            await context.ChallengeAsync(Scheme, properties);
        }
        catch (Exception e) when (!context.RequestAborted.IsCancellationRequested)
        {
            // The first sign-in reads the provider's metadata, which may fail like any request.
            LogNoProvider(logger, e.Message);
            context.Response.Redirect(RefusedAddress(ExternalSignInOutcome.Failed, returnUrl));
        }
    }

    [LoggerMessage(1, LogLevel.Warning, "Sign-in with OpenID Connect could not start: {Reason}")]
    private static partial void LogNoProvider(ILogger logger, string reason);
}
